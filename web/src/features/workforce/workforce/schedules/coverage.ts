import type { GroupCoverage, ScheduleCoverage } from "../../../../shared/api/generated";
import { addDays } from "../../../../shared/text";
import { dayStart, quarter } from "./clock";
import type { Period } from "./editor/shifts";

/** A planning group's quarter-hour. `counted` and `inTime` are the contacts of the last replay. */
export interface Slot {
  start: number;
  required: number;
  scheduled: number;
  counted: number;
  inTime: number;
}

export function periodOf(date: string, days: number, zone: string): Period {
  return { start: dayStart(date, zone), end: dayStart(addDays(date, days), zone) };
}

export function slotsOf(coverage: ScheduleCoverage | undefined, group: GroupCoverage, within?: Period): Slot[] {
  const first = Date.parse(coverage?.startsAt ?? "");
  return group.required
    .map((required, index) => ({
      start: first + index * quarter,
      required,
      scheduled: group.scheduled[index] ?? 0,
      counted: group.expected?.counted[index] ?? 0,
      inTime: group.expected?.inTime[index] ?? 0,
    }))
    .filter(({ start }) => !within || (within.start <= start && start < within.end));
}

/** Sums slots. The agents' times are in milliseconds, and the service level is in percent. */
export function totalsOf(slots: readonly Slot[]) {
  const sum = (value: (slot: Slot) => number) => slots.reduce((total, slot) => total + value(slot), 0);
  const counted = sum((slot) => slot.counted);
  return {
    required: quarter * sum((slot) => slot.required),
    short: quarter * sum(({ required, scheduled }) => Math.max(0, required - scheduled)),
    over: quarter * sum(({ required, scheduled }) => Math.max(0, scheduled - required)),
    level: counted > 0 ? (100 * sum((slot) => slot.inTime)) / counted : null,
  };
}
