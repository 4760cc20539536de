import type { FlowTotals } from "../../../../shared/api/generated";
import { percentOf } from "../../../../shared/ui";

/** The ways in which a run ends. `fallback` joins the two that lead to the fallback queue. */
export const endings = ["transferred", "completed", "abandoned", "fallback"] as const;
type Ending = (typeof endings)[number];

export const countOf = (totals: FlowTotals, ending: Ending) =>
  ending === "fallback" ? totals.failed + totals.expired : totals[ending];

/** Returns a percentage of the runs that have ended. */
export const shareOf = (totals: FlowTotals, ending: Ending) =>
  percentOf(countOf(totals, ending), totals.runs - totals.running);
