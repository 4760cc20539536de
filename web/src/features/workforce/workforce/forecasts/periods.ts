import type { ForecastDetail } from "../../../../shared/api/generated";
import { addDays, formatDay, formatDayAs, formatWeek } from "../../../../shared/text";
import { addGroups, ratio, sum, workSeconds } from "../quarters";
import { t } from "./texts";

export const views = ["day", "week", "all"] as const;
export type View = (typeof views)[number];

/** The slots from `from` up to `to`, which is excluded. */
export interface Slots {
  from: number;
  to: number;
}

/** A category of the chart: a quarter-hour or a day. */
export interface Bucket extends Slots {
  label: string;
  tick: string;
}

const daysIn = (view: View, weeks: number) => ({ day: 1, week: 7, all: 7 * weeks })[view];

/** Returns the periods that a view can show, by their first day. */
export function periodsOf(view: View, { start, weeks }: { start: string; weeks: number }) {
  const length = daysIn(view, weeks);
  return Array.from({ length: (7 * weeks) / length }, (_, index) => {
    const id = addDays(start, index * length);
    return { id, end: addDays(id, length), name: view === "day" ? formatDay(id) : formatWeek(id, length / 7) };
  });
}

const split = (local = "") => [local.slice(0, 10), local.slice(11)] as const;

/** Divides the days from `first` up to `end`. `clock` has the local time of each slot. */
export function bucketsOf(view: View, first: string, end: string, clock: readonly string[]): Bucket[] {
  const buckets: Bucket[] = [];
  for (const [slot, local] of clock.entries()) {
    const [[date, time], last] = [split(local), buckets.at(-1)];
    if (date < first || date >= end) continue;
    const own = { from: slot, to: slot + 1 };
    if (view === "all") {
      if (last && clock[last.from]?.startsWith(date)) last.to = own.to;
      else
        buckets.push({ ...own, label: formatDay(date), tick: formatDayAs(date, { day: "numeric", month: "short" }) });
    } else {
      const dayTick = time === "12:00" ? formatDayAs(date, { weekday: "short", day: "numeric" }) : "";
      const hourTick = time.endsWith(":00") ? time : "";
      buckets.push({ ...own, label: `${formatDay(date)} ${time}`, tick: view === "day" ? hourTick : dayTick });
    }
  }
  return buckets;
}

/** Returns a period such as "Mon 4 Jan 09:00 – 11:00", from two local times. */
export function describePeriod(from: string | undefined, to: string | undefined): string {
  const [[first, start], [last, end]] = [split(from), split(to)];
  if (start === "00:00" && end === "00:00") {
    const days = { from: formatDay(first), to: formatDay(addDays(last, -1)) };
    return days.from === days.to ? days.from : t("span", days);
  }
  return t("span", { from: `${formatDay(first)} ${start}`, to: first === last ? end : `${formatDay(last)} ${end}` });
}

/** Returns a function that sums up any slots, for one planning group or else for all. */
export function summarizer({ groups: all, unchanged, required }: ForecastDetail, id: string | undefined) {
  const groups = all.filter(({ group }) => !id || group === id);
  const values = {
    offered: addGroups(groups, ({ offered }) => offered),
    low: addGroups(groups, ({ low }) => low),
    high: addGroups(groups, ({ high }) => high),
    unchanged: addGroups(groups, ({ group, offered }) => unchanged[group] ?? offered),
    work: addGroups(groups, ({ offered, handleSeconds }) => workSeconds(offered, handleSeconds)),
    required: addGroups(groups, ({ group, offered }) => required[group] ?? offered.map(() => 0)),
  };
  return ({ from, to }: Slots) => {
    const total = (name: keyof typeof values) => sum(values[name].slice(from, to));
    return {
      offered: total("offered"),
      low: total("low"),
      high: total("high"),
      unchanged: total("unchanged"),
      handleSeconds: ratio(total("work"), total("offered")),
      peak: Math.max(0, ...values.required.slice(from, to)),
      hours: total("required") / 4,
    };
  };
}

export type Summary = ReturnType<ReturnType<typeof summarizer>>;
