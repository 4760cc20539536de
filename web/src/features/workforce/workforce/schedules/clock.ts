// Times are milliseconds since 1970. A date is "2027-01-31", and a clock time is "08:15" in a time zone.

import { addDays, daysFrom } from "../../../../shared/text";

export const minute = 60_000;
export const quarter = 15 * minute;
export const hour = 60 * minute;
const day = 24 * hour;
const clocks = new Map<string, Intl.DateTimeFormat>();

/** Returns the date and the clock time of an instant, such as "2027-01-31 08:15". */
function reading(time: number, timeZone: string): string {
  const format =
    clocks.get(timeZone) ?? new Intl.DateTimeFormat("sv-SE", { timeZone, dateStyle: "short", timeStyle: "short" });
  clocks.set(timeZone, format);
  return format.format(time);
}

const dateAt = (time: number, zone: string) => reading(time, zone).slice(0, 10);

export const clockAt = (time: number, zone: string) => reading(time, zone).slice(11);

/** Returns the instants at which the clock shows a time: none if a change of the clocks skips it, two if one repeats it. */
export function timesAt(date: string, clock: string, zone: string): number[] {
  const asUtc = Date.parse(`${date}T${clock}Z`);
  if (Number.isNaN(asUtc)) return [];
  const offsetAt = (time: number) => Date.parse(`${reading(time, zone).replace(" ", "T")}Z`) - time;
  const candidates = new Set([asUtc - day, asUtc + day].map((near) => asUtc - offsetAt(near)));
  return [...candidates].filter((time) => reading(time, zone) === `${date} ${clock}`);
}

/** Returns the first instant at a clock time, or the one an hour later if the clocks skip it. */
export function timeAt(date: string, clock: string, zone: string): number {
  return timesAt(date, clock, zone)[0] ?? (timesAt(addDays(date, -1), clock, zone)[0] ?? Number.NaN) + day;
}

export const dayStart = (date: string, zone: string) => timeAt(date, "00:00", zone);

/** Returns the first instant from `earliest` on at which the clock shows a time. */
export function nextTimeAt(clock: string, earliest: number, zone: string): number | undefined {
  return daysFrom(dateAt(earliest, zone), 2)
    .flatMap((date) => timesAt(date, clock, zone))
    .find((time) => time >= earliest && time < earliest + day);
}
