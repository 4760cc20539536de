import type { Versioned } from "../../../../shared/api";
import type {
  AgentSummary,
  BusinessUnit,
  ManagementUnit,
  PlanningGroup,
  TimeOffPlan,
  WorkforceActivity,
  WorkPlan,
} from "../../../../shared/api/generated";
import type { Listed } from "../../../../shared/editing";
import { useQueryParameter } from "../../../../shared/router";

/** A document in its editor, where any field can still be empty. */
export type Draft<Document> = Partial<Document>;

/** The lists that the editors read. One that the user may not read is absent. */
export type References = Partial<
  Record<"queues" | "skills" | "service-goals" | "time-off-limits", Listed[]> & {
    agents: AgentSummary[];
    activities: WorkforceActivity[];
    "business-units": BusinessUnit[];
    "management-units": ManagementUnit[];
    "planning-groups": PlanningGroup[];
    "time-off-plans": TimeOffPlan[];
    "work-plans": WorkPlan[];
  }
>;

/** Gives a new document the parent in `?parent=`, or else the only one, and that parent's division. */
export function useParent<Document extends object>(
  initial: Versioned<Document>,
  field: keyof Document,
  parents: readonly Listed[] = [],
): Versioned<Document> {
  const [named] = useQueryParameter("parent");
  const parent = parents.find(({ id }) => id === named || parents.length === 1);
  if (initial.data[field] || !parent) return initial;
  return { ...initial, data: { ...initial.data, [field]: parent.id, division: parent.division } };
}
