import type { AgentAdherence } from "../../../../shared/api/generated";
import { percentOf } from "../../../../shared/ui";
import { sum } from "../quarters";

export function totalOf(days: readonly AgentAdherence[]) {
  const add = (name: "scheduled" | "adherent" | "onQueue" | "scheduledOnQueue") => sum(days.map((day) => day[name]));
  // An exception across midnight is listed on both days.
  const exceptions = new Map(
    days.flatMap(({ agent, exceptions }) =>
      exceptions.map((each) => [`${agent} ${each.start}`, { ...each, agent }] as const),
    ),
  );
  return {
    scheduled: add("scheduled"),
    adherence: percentOf(add("adherent"), add("scheduled")),
    conformance: percentOf(add("onQueue"), add("scheduledOnQueue")),
    exceptions: [...exceptions].map(([id, each]) => ({ ...each, id })),
  };
}

export type Total = ReturnType<typeof totalOf>;

/** Returns the totals of each agent or of each date. */
export function totalsBy(key: "agent" | "date", days: readonly AgentAdherence[]): (Total & { id: string })[] {
  const groups = new Map<string, AgentAdherence[]>();
  for (const day of days) groups.set(day[key], [...(groups.get(day[key]) ?? []), day]);
  return [...groups].map(([id, own]) => ({ id, ...totalOf(own) }));
}
