import { formatList } from "../../text";
import { addDays, formatDay } from "../dates";

/** Names the dates, with consecutive ones as a range. */
export function describeDays(dates: readonly string[]): string {
  const sorted = [...dates].sort();
  const firsts = sorted.filter((date) => !dates.includes(addDays(date, -1)));
  const lasts = sorted.filter((date) => !dates.includes(addDays(date, 1)));
  return formatList(
    firsts.map((first, index) => [...new Set([first, lasts[index] ?? first])].map(formatDay).join(" – ")),
  );
}
