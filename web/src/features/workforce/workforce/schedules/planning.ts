import { createContext, useContext } from "react";
import type { UnitOverview, WorkforceActivity, WorkSchedule } from "../../../../shared/api/generated";

/** A schedule's business unit, as the parts of its page need it. */
export interface Planning {
  zone: string;
  overview: UnitOverview;
  activities: ReadonlyMap<string, WorkforceActivity>;
}

export const PlanningContext = createContext<Planning | undefined>(undefined);

export function usePlanning(): Planning {
  const planning = useContext(PlanningContext);
  if (!planning) throw new Error("usePlanning needs a PlanningContext");
  return planning;
}

export const pathOf = ({ id }: WorkSchedule) => ({ path: { id: String(id) } });

export const schedulesPath = "/workforce/schedules";
