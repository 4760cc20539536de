// A period is a text that fits in a URL: a preset, two days ("2026-03-01..2026-03-07", both included), or two
// RFC 3339 times in UTC (the second excluded). A calendar day is represented by its midnight in UTC, in milliseconds.

export const periodPresets = [
  "today",
  "yesterday",
  "thisWeek",
  "lastWeek",
  "thisMonth",
  "lastMonth",
  "last7Days",
  "last30Days",
] as const;
type Preset = (typeof periodPresets)[number];

export const localTimeZone = new Intl.DateTimeFormat().resolvedOptions().timeZone;

const day = 86_400_000;
const quarterHour = 900_000;
const calendars = new Map<string, Intl.DateTimeFormat>();

function dayAt(time: number, timeZone: string): number {
  const calendar = calendars.get(timeZone) ?? new Intl.DateTimeFormat("en-US", { timeZone });
  calendars.set(timeZone, calendar);
  const parts = calendar.formatToParts(time);
  const part = (name: string) => Number(parts.find(({ type }) => type === name)?.value);
  return Date.UTC(part("year"), part("month") - 1, part("day"));
}

/** Searches for a day's first quarter-hour, because a change to summer time can skip midnight. */
function startOf(date: number, timeZone: string): number {
  let [before, within] = [(date - day) / quarterHour, (date + day) / quarterHour];
  while (within - before > 1) {
    const middle = Math.floor((before + within) / 2);
    if (dayAt(middle * quarterHour, timeZone) < date) before = middle;
    else within = middle;
  }
  return within * quarterHour;
}

/** Returns the first day and the day after the last. Weeks start on Monday. */
function presetDays(preset: Preset, today: number): number[] {
  const date = new Date(today);
  const monday = today - ((date.getUTCDay() + 6) % 7) * day;
  const month = (offset: number) => Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + offset);
  return {
    today: [today, today + day],
    yesterday: [today - day, today],
    thisWeek: [monday, monday + 7 * day],
    lastWeek: [monday - 7 * day, monday],
    thisMonth: [month(0), month(1)],
    lastMonth: [month(-1), month(0)],
    last7Days: [today - 6 * day, today + day],
    last30Days: [today - 29 * day, today + day],
  }[preset];
}

function parseBound(text: string, isEnd: boolean, timeZone: string): number {
  const time = /^2\d{3}-\d\d-\d\d(T[\d:.]+Z)?$/.test(text) ? Date.parse(text) : Number.NaN;
  if (Number.isNaN(time) || !text.startsWith(calendarDay(time, "UTC"))) return Number.NaN;
  return text.includes("T") ? time : startOf(isEnd ? time + day : time, timeZone);
}

/** Returns the date in a time zone, such as "2026-03-01". */
export function calendarDay(time: number, timeZone: string): string {
  return new Date(dayAt(time, timeZone)).toISOString().slice(0, 10);
}

export function isTimeZone(name: string): boolean {
  try {
    dayAt(0, name);
    return true;
  } catch {
    return false;
  }
}

/** Returns a period's start and its excluded end, or undefined if the period or the time zone is invalid. */
export function resolvePeriod(
  period: string,
  now: number,
  timeZone = localTimeZone,
): { from: string; to: string } | undefined {
  if (!isTimeZone(timeZone)) return undefined;
  const preset = periodPresets.find((name) => name === period);
  const [from = Number.NaN, to = Number.NaN, ...rest] = preset
    ? presetDays(preset, dayAt(now, timeZone)).map((date) => startOf(date, timeZone))
    : period.split("..", 3).map((text, index) => parseBound(text, index === 1, timeZone));
  return from < to && rest.length === 0
    ? { from: new Date(from).toISOString(), to: new Date(to).toISOString() }
    : undefined;
}
