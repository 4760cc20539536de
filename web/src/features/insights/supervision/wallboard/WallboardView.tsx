import queueIcon from "icons/inboxes.svg";
import { useState } from "react";
import type { LiveQueue, Wallboard } from "../../../../shared/api/generated";
import { formatDuration } from "../../../../shared/text";
import { EmptyState, FigureTile, FigureTiles } from "../../../../shared/ui";
import { viewPath } from "../filters";
import { byName, useCanSupervise } from "../model";
import { t } from "../texts";
import { MembersDialog } from "./MembersDialog";
import { QueueCard, worstBreach } from "./QueueCard";
import "./Wallboard.css";

/** With more cards than a screen holds, the queues in which customers wait come first. */
const screenful = 12;

const urgency = ({ breaches }: LiveQueue) => ["warning", "critical"].indexOf(worstBreach(breaches)?.severity ?? "");

export function WallboardView({ board: { queues, agentsOnQueue } }: { board: Wallboard }) {
  const [edited, setEdited] = useState<LiveQueue>();
  const canSupervise = useCanSupervise();
  if (queues.length === 0) return <EmptyState icon={queueIcon} title={t("noQueues")} description={t("noQueuesHint")} />;
  const sum = (field: "waiting" | "connected") => queues.reduce((total, queue) => total + queue[field], 0);
  const waits = ({ waiting }: LiveQueue) => Number(queues.length > screenful && waiting > 0);
  return (
    <div className="live-board stack">
      <FigureTiles>
        <FigureTile label={t("waiting")} hint={t("waitingHint")} value={sum("waiting")} to={viewPath("waiting")} />
        <FigureTile
          label={t("longestWait")}
          value={Math.max(...queues.map((queue) => queue.longestWaitSeconds))}
          format={formatDuration}
        />
        <FigureTile label={t("connected")} value={sum("connected")} to={viewPath("connected")} />
        <FigureTile label={t("agentsOnQueue")} value={agentsOnQueue ?? null} to={viewPath("agents")} />
      </FigureTiles>
      <section className="live-cards" aria-label={t("queues")}>
        {[...queues]
          .sort((a, b) => urgency(b) - urgency(a) || waits(b) - waits(a) || byName(a, b))
          .map((queue) => (
            <QueueCard key={queue.id} queue={queue} onEditMembers={canSupervise ? () => setEdited(queue) : undefined} />
          ))}
      </section>
      {edited && <MembersDialog queue={edited} onClose={() => setEdited(undefined)} />}
    </div>
  );
}
