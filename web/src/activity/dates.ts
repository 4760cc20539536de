// A date is a day of the calendar without a zone, such as "2027-01-31". Times are shown in the business unit's zone.
import type { OwnSchedule } from "../api/generated";
import { formatTime, formatTimeAs } from "../text";
import { localTimeZone } from "../ui";
import { t } from "./texts";

export type Weekday = OwnSchedule["weekStart"];
export type Zone = string | null | undefined;

export const weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;

export function addDays(date: string, days: number): string {
  return new Date(Date.parse(date) + days * 86_400_000).toISOString().slice(0, 10);
}

export function daysFrom(first: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => addDays(first, index));
}

/** Returns a text from the URL if it is a date. */
export function asDate(text: string): string | undefined {
  return /^[12]\d{3}-\d\d-\d\d$/.test(text) && Date.parse(text) > 0 && addDays(text, 0) === text ? text : undefined;
}

export function startOfWeek(date: string, weekStart: Weekday): string {
  return addDays(date, -((new Date(date).getUTCDay() + 13 - weekdays.indexOf(weekStart)) % 7));
}

export function formatDayAs(date: string, options: Intl.DateTimeFormatOptions): string {
  return formatTimeAs(date, { ...options, timeZone: "UTC" });
}

export function formatDay(date: string): string {
  return formatDayAs(date, { weekday: "short", day: "numeric", month: "short" });
}

export function formatWeek(first: string): string {
  const short = { day: "numeric", month: "short" } as const;
  return `${formatDayAs(first, short)} – ${formatDayAs(addDays(first, 6), { ...short, year: "numeric" })}`;
}

export function formatTimes(start: string | number, end: string | number, zone: Zone): string {
  return `${formatTime(start, zone ?? undefined)} – ${formatTime(end, zone ?? undefined)}`;
}

/** Like `formatTimes`, for a start and a length. */
export function formatPeriod(start: string, minutes: number, zone: Zone): string {
  return formatTimes(start, Date.parse(start) + minutes * 60_000, zone);
}

export function formatLength(total: number): string {
  const [hours, minutes] = [Math.floor(total / 60), total % 60];
  if (minutes === 0) return t("hours", { hours });
  return hours === 0 ? t("minutes", { minutes }) : t("hoursAndMinutes", { hours, minutes });
}

/** Returns the name of a zone that is not the browser's. */
export function foreignZone(zone: Zone): string | undefined {
  return zone && zone !== localTimeZone ? zone.replaceAll("_", " ") : undefined;
}
