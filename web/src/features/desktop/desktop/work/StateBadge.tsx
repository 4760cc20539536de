import { Badge, type Tone } from "../../../../shared/ui";
import type { WorkState } from "../model/work";
import { t } from "../texts";

const tones: Record<Exclude<WorkState, "loading">, Tone> = {
  active: "success",
  dialing: "accent",
  held: "warning",
  parked: "neutral",
  consulting: "accent",
  consulted: "accent",
  wrapUp: "warning",
  snoozed: "neutral",
  ended: "neutral",
  left: "neutral",
};

export function StateBadge({ state }: { state: WorkState }) {
  if (state === "loading") return null;
  return (
    <span className="work-state">
      <Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>
    </span>
  );
}
