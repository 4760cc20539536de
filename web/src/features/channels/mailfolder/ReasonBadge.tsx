import type { FilteredMail } from "../../../shared/api/generated";
import { Badge, type Tone } from "../../../shared/ui";
import { t } from "./texts";

type Reason = FilteredMail["reason"];

const tones: Record<Reason, Tone> = {
  spam: "warning",
  autoReply: "neutral",
  bounce: "neutral",
  list: "neutral",
  loop: "danger",
  noMailbox: "danger",
  unreadable: "danger",
};

export const reasons = Object.keys(tones) as Reason[];

export function ReasonBadge({ reason }: { reason: Reason }) {
  return <Badge tone={tones[reason]}>{t(`reason.${reason}`)}</Badge>;
}
