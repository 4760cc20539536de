import type { ReportPage } from "../../../../shared/api/generated";
import { formatTimeAs } from "../../../../shared/text";
import { calendarDay, resolvePeriod } from "../../../../shared/ui/period";

export const intervals = ["quarterHour", "halfHour", "hour", "day", "week", "month"] as const;
export type Interval = (typeof intervals)[number];

const day = 86_400_000;
const fixedLengths: Partial<Record<Interval, number>> = { quarterHour: 900_000, halfHour: 1_800_000, hour: 3_600_000 };
const mostIntervals = 5000;

export function addDays(date: string, days: number): string {
  return new Date(Date.parse(date) + days * day).toISOString().slice(0, 10);
}

/** Returns the start of the interval before or after the one that starts at `start`. */
function neighbour(start: number, direction: 1 | -1, interval: Interval, timeZone: string): number {
  const length = fixedLengths[interval];
  if (length) return start + direction * length;
  const date = new Date(calendarDay(start, timeZone));
  if (interval === "month") date.setUTCMonth(date.getUTCMonth() + direction, 1);
  else date.setUTCDate(date.getUTCDate() + direction * (interval === "week" ? 7 : 1));
  const text = calendarDay(date.getTime(), "UTC");
  return Date.parse(resolvePeriod(`${text}..${text}`, 0, timeZone)?.from ?? "");
}

/** Returns the start of every interval in the period. The server leaves out those without data; a chart must not. */
export function intervalStarts(
  page: Pick<ReportPage, "from" | "to" | "timeZone" | "rows">,
  interval: Interval,
): number[] {
  const known = [...new Set(page.rows.map(({ key }) => Date.parse(key.interval ?? "")))].sort((a, b) => a - b);
  const starts = new Set(known);
  const step = (start: number, direction: 1 | -1) => neighbour(start, direction, interval, page.timeZone);
  for (let start = known[0] ?? 0; start > Date.parse(page.from) && starts.size < mostIntervals; ) {
    start = step(start, -1);
    if (start) starts.add(start);
  }
  known.forEach((first, index) => {
    const end = known[index + 1] ?? Date.parse(page.to);
    for (
      let start = step(first, 1);
      start > first && start < end && starts.size < mostIntervals;
      start = step(start, 1)
    )
      starts.add(start);
  });
  return [...starts].sort((a, b) => a - b);
}

export function intervalLabel(start: string | number, interval: Interval, timeZone: string): string {
  if (interval === "month") return formatTimeAs(start, { month: "long", year: "numeric", timeZone });
  const date = { weekday: "short", day: "numeric", month: "short", timeZone } as const;
  return formatTimeAs(
    start,
    fixedLengths[interval] ? { ...date, hour: "2-digit", minute: "2-digit" } : { ...date, year: "numeric" },
  );
}

/** Returns short labels for an axis. */
export function intervalTicks(starts: number[], interval: Interval, timeZone: string): string[] {
  const isShort = fixedLengths[interval] && (starts.at(-1) ?? 0) - (starts[0] ?? 0) <= 2 * day;
  const date: Intl.DateTimeFormatOptions =
    interval === "month" ? { month: "short", year: "numeric" } : { day: "numeric", month: "short" };
  return starts.map((start) => formatTimeAs(start, isShort ? { timeStyle: "short", timeZone } : { ...date, timeZone }));
}
