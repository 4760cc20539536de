import { api } from "../../../../shared/api";
import { newId, readLists } from "../../../../shared/editing";
import { withSearch } from "../../../../shared/router";
import type { References } from "../configuration/documents";
import { kindOf } from "../configuration/kinds";
import { t } from "./texts";

export interface Step {
  title: string;
  about: string;
  /** The page on which it is done. */
  to: string;
  permission: string;
  isDone: boolean;
}

const kinds = ["business-units", "management-units", "service-goals", "planning-groups", "work-plans"] as const;

/** Returns the steps to a first schedule, for one business unit or else for any. */
export async function loadSteps(unit: string | undefined, signal: AbortSignal): Promise<Step[]> {
  const first = { query: { businessUnit: unit, limit: 1 }, signal };
  const [lists, forecasts, schedules] = await Promise.all([
    readLists<References>(kinds, signal),
    api.get("/forecasts", first),
    api.get("/work-schedules", first),
  ]);
  const isOwn = ({ businessUnit }: { businessUnit: string }) => !unit || businessUnit === unit;
  const teams = (lists["management-units"] ?? []).filter(isOwn).map(({ id }) => id);
  const configure = (id: (typeof kinds)[number], isDone = false, parent?: string): Step => {
    const { about, path } = kindOf(id);
    return {
      title: t(id),
      about,
      to: withSearch(`${path}/${newId}`, { parent }),
      permission: "workforce.manage",
      isDone,
    };
  };
  const plan = (page: "forecasts" | "schedules", isDone: boolean): Step => ({
    title: t(page),
    about: t(`${page}.about`),
    to: withSearch(`/workforce/${page}`, { unit }),
    permission: "schedules.edit",
    isDone,
  });
  return [
    configure("business-units", !!lists["business-units"]?.length),
    configure("management-units", teams.length > 0, unit),
    configure("service-goals", !!lists["service-goals"]?.length),
    configure("planning-groups", lists["planning-groups"]?.some(isOwn), unit),
    configure(
      "work-plans",
      lists["work-plans"]?.some((each) => teams.includes(each.managementUnit)),
      teams[0],
    ),
    plan("forecasts", forecasts.items.length > 0),
    plan("schedules", schedules.items.length > 0),
  ];
}
