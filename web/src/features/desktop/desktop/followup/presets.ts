export interface SnoozePreset {
  id: "before" | "hour" | "afternoon" | "tomorrow" | "nextWeek" | "reply";
  /** Milliseconds since 1970. */
  until: number;
}

const hourMs = 3_600_000;
const morning = 9;
const afternoon = 15;
/** A snooze always has a time, so that a customer who never replies is not forgotten. */
const replyDays = 30;

/**
 * Returns the usual ends of a snooze, by the browser's time zone, the earliest first.
 *
 * @param interrupted the end of an earlier snooze. If it is still ahead, it precedes the others.
 */
export function snoozePresets(now: number, interrupted = now): SnoozePreset[] {
  const today = new Date(now);
  const at = (days: number, hour: number) =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() + days, hour).getTime();
  const daysToMonday = 7 - ((today.getDay() + 6) % 7);
  const presets: SnoozePreset[] = [
    { id: "hour", until: now + hourMs },
    { id: "afternoon", until: at(0, afternoon) },
    { id: "tomorrow", until: at(1, morning) },
    // On a Sunday, Monday is tomorrow.
    { id: "nextWeek", until: at(daysToMonday === 1 ? 8 : daysToMonday, morning) },
    { id: "reply", until: at(replyDays, morning) },
  ];
  const usual = presets.filter(({ id, until }) => id !== "afternoon" || until > now + 2 * hourMs);
  return interrupted > now ? [{ id: "before", until: interrupted }, ...usual] : usual;
}
