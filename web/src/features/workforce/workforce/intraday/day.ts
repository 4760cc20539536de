import type { Intraday, IntradayGroup } from "../../../../shared/api/generated";
import { addGroups, clockOf, quarterMs, workSeconds } from "../quarters";

/** Adds up the day of some planning groups. */
export function dayOf({ startsAt, now, timeZone }: Intraday, groups: readonly IntradayGroup[]) {
  const add = (name: "forecast" | "required" | "scheduled" | "onQueue" | "rated" | "inTarget") =>
    addGroups(groups, (group) => group[name]);
  const forecast = add("forecast");
  const isForecast = (group: IntradayGroup) => group.forecast.some((contacts) => contacts > 0);
  const compared = groups.some(isForecast) ? groups.filter(isForecast) : groups;
  const addCompared = (name: "offered" | "handled" | "handleSeconds") => addGroups(compared, (group) => group[name]);
  const goals = new Set(groups.map(({ goalPercent }) => goalPercent));
  return {
    times: clockOf(startsAt, forecast.length, timeZone)
      .slice(0, -1)
      .map((local) => local.slice(11)),
    /** The slots that have passed, with a fraction for the present one. Negative before the day. */
    elapsed: (Date.parse(now) - Date.parse(startsAt)) / quarterMs,
    /** Absent if the groups have different goals. */
    goal: goals.size === 1 ? [...goals][0] : undefined,
    forecast,
    forecastWork: addGroups(groups, (group) => workSeconds(group.forecast, group.forecastHandleSeconds)),
    required: add("required"),
    scheduled: add("scheduled"),
    onQueue: add("onQueue"),
    offered: addCompared("offered"),
    handled: addCompared("handled"),
    work: addCompared("handleSeconds"),
    /** The groups whose contacts are left out, because only others have a forecast to compare them with. */
    leftOut: groups.filter((group) => !compared.includes(group) && group.offered.some((contacts) => contacts > 0)),
    rated: add("rated"),
    inTarget: add("inTarget"),
  };
}

export type Day = ReturnType<typeof dayOf>;

/** Returns the slots of the whole hours from the first contact or shift to the last. */
export function activeSlots({ forecast, offered, scheduled, required, onQueue }: Day): number[] {
  const all = [...forecast.keys()];
  const active = all.filter((slot) => [forecast, offered, scheduled, required, onQueue].some((values) => values[slot]));
  const [first = 0, last = all.length] = [active[0], active.at(-1)];
  return all.slice(first - (first % 4), last - (last % 4) + 4);
}
