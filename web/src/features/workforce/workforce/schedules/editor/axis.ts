import type { AgentShifts, ScheduleCoverage } from "../../../../../shared/api/generated";
import { addDays } from "../../../../../shared/text";
import { dayStart, hour, quarter, timeAt } from "../clock";
import { slotsOf } from "../coverage";
import { layoutOf, type Period } from "./shifts";

/** Returns the hours of a day that have need or shifts, with an hour to spare. Night shifts extend it past midnight. */
export function busyHours(
  date: string,
  zone: string,
  rows: readonly AgentShifts[],
  coverage: ScheduleCoverage | undefined,
): Period {
  const [midnight, nextMidnight] = [dayStart(date, zone), dayStart(addDays(date, 1), zone)];
  const own = rows.flatMap(({ shifts }) => shifts.filter((shift) => shift.date === date).map(layoutOf));
  const needs = (coverage?.groups ?? []).flatMap((group) =>
    slotsOf(coverage, group, { start: midnight, end: nextMidnight })
      .filter(({ required, scheduled }) => required + scheduled > 0)
      .map(({ start }) => ({ start, end: start + quarter })),
  );
  const office = { start: timeAt(date, "09:00", zone), end: timeAt(date, "17:00", zone) };
  const { start, end } = [...own, ...needs].reduce(union, office);
  const spare = midnight + hour * (Math.ceil((end - midnight) / hour) + 1);
  return {
    start: midnight + hour * Math.max(0, Math.floor((start - midnight) / hour) - 1),
    end: end > nextMidnight ? spare : Math.min(spare, nextMidnight),
  };
}

export function union(a: Period, b: Period): Period {
  return { start: Math.min(a.start, b.start), end: Math.max(a.end, b.end) };
}

/** Returns the style that places a period within another. */
export function position({ start, end }: Period, within: Period) {
  const percent = (length: number) => `${(100 * length) / (within.end - within.start)}%`;
  return { left: percent(start - within.start), width: percent(end - start) };
}

export function hoursOf({ start, end }: Period): number[] {
  return Array.from({ length: Math.ceil((end - start) / hour) }, (_, index) => start + index * hour);
}
