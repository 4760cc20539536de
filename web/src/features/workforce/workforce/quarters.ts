// Forecasts and actual values come as arrays with a slot for each real quarter-hour from a start.

import { serverNow } from "../../../shared/api";
import type { BusinessUnit } from "../../../shared/api/generated";
import { calendarDay } from "../../../shared/ui";

export const quarterMs = 900_000;

export const todayIn = ({ timeZone }: BusinessUnit) => calendarDay(serverNow(), timeZone ?? "UTC");

/** Returns the local start of each slot, as "2027-01-31T08:15", and then the end of the last. */
export function clockOf(startsAt: string, count: number, timeZone: string): string[] {
  // Swedish dates have the order of ISO 8601.
  const format = new Intl.DateTimeFormat("sv-SE", { dateStyle: "short", timeStyle: "short", timeZone });
  const start = Date.parse(startsAt);
  return Array.from({ length: count + 1 }, (_, slot) => format.format(start + slot * quarterMs).replace(" ", "T"));
}

export const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

export const ratio = (part: number, whole: number) => (whole > 0 ? part / whole : null);

/** Adds the values of several planning groups, slot by slot. */
export function addGroups<Group>(groups: readonly Group[], read: (group: Group) => readonly number[]): number[] {
  const all = groups.map(read);
  return (all[0] ?? []).map((_, slot) => sum(all.map((values) => values[slot] ?? 0)));
}

/** Returns the seconds of work in each slot, from its contacts and their mean handle time. */
export function workSeconds(contacts: readonly number[], handleSeconds: readonly number[]): number[] {
  return contacts.map((count, slot) => count * (handleSeconds[slot] ?? 0));
}
