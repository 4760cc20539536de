// Times are shown in the business unit's zone.
import { formatTime } from "../../../shared/text";
import { localTimeZone } from "../../../shared/ui";

export type Zone = string | null | undefined;

export function formatTimes(start: string | number, end: string | number, zone: Zone): string {
  return `${formatTime(start, zone ?? undefined)} – ${formatTime(end, zone ?? undefined)}`;
}

/** Like `formatTimes`, for a start and a length. */
export function formatPeriod(start: string, minutes: number, zone: Zone): string {
  return formatTimes(start, Date.parse(start) + minutes * 60_000, zone);
}

/** Returns the name of a zone that is not the browser's. */
export function foreignZone(zone: Zone): string | undefined {
  return zone && zone !== localTimeZone ? zone.replaceAll("_", " ") : undefined;
}
