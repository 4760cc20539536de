import type { ReportRecurrence } from "../../../../shared/api/generated";
import { formatTime, formatTimeAs } from "../../../../shared/text";
import { t } from "./texts";

export const frequencies = ["daily", "weekly", "monthly"] as const;
export const weekdays = [1, 2, 3, 4, 5, 6, 7];

/** Day 1 is Monday, as was 1 January 2024. */
export function weekdayName(day: number): string {
  return formatTimeAs(Date.UTC(2024, 0, day), { weekday: "short", timeZone: "UTC" });
}

export function describeRecurrence(recurrence: ReportRecurrence): string {
  const time = formatTime(`2024-01-01T${recurrence.time}Z`, "UTC");
  const days = recurrence.dayOfMonth ?? recurrence.weekdays?.map(weekdayName).join(", ") ?? "";
  return t(`repeats.${recurrence.frequency}`, { time, days });
}
