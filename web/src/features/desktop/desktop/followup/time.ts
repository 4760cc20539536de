import { serverNow } from "../../../../shared/api";
import { formatTime, formatTimeAs } from "../../../../shared/text";

/** Returns a time that is today as "15:00", and any other as "Mon, 4 Jan, 9:00". */
export function formatSnoozeTime(time: string | number): string {
  if (new Date(time).toDateString() === new Date(serverNow()).toDateString()) return formatTime(time);
  return formatTimeAs(time, { weekday: "short", day: "numeric", month: "short", hour: "numeric", minute: "2-digit" });
}
