import type { EvaluationSummary } from "../../../../shared/api/generated";
import { Badge, type Tone } from "../../../../shared/ui";
import { t } from "./texts";

export const stateTones: Record<EvaluationSummary["state"], Tone> = {
  assigned: "neutral",
  inProgress: "neutral",
  released: "accent",
  acknowledged: "success",
  disputed: "warning",
  rescored: "accent",
};

export function StateBadge({ state, calibration }: Pick<EvaluationSummary, "state" | "calibration">) {
  return (
    <Badge tone={stateTones[state]}>{t(calibration && state === "released" ? "handedIn" : `state.${state}`)}</Badge>
  );
}
