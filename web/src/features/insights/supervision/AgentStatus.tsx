import { useServerNow } from "../../../shared/api";
import type { AwayReason, LiveAgent } from "../../../shared/api/generated";
import { Badge } from "../../../shared/ui";
import { statusOf, statusTone } from "./model";
import { t } from "./texts";

/** An agent's status, with the reason for being away and whether that has lasted too long. */
export function AgentStatus({ agent, reason }: { agent: LiveAgent; reason?: AwayReason }) {
  const status = statusOf(agent);
  return (
    <span className="row">
      <Badge tone={statusTone(status)}>{t(`status.${status}`)}</Badge>
      {agent.awayReason && <span className="truncate">{reason?.name ?? agent.awayReason}</span>}
      {agent.statusSince && reason?.limitMinutes && <Overrun since={agent.statusSince} minutes={reason.limitMinutes} />}
    </span>
  );
}

function Overrun({ since, minutes }: { since: string; minutes: number }) {
  const isOver = useServerNow() - Date.parse(since) > minutes * 60_000;
  return isOver ? <Badge tone="danger">{t("overLimit", { minutes })}</Badge> : null;
}
