import summaryIcon from "icons/card-text.svg";
import botIcon from "icons/robot.svg";
import type { ReactNode } from "react";
import type { BotSession, SegmentSummary } from "../../api/generated";
import { labelOf, textFields } from "../../text";
import { Badge, Icon } from "../../ui";
import { Facts } from "../Facts";
import { furtherParts, type PlacedSummary } from "./placement";
import { t } from "./texts";
import "./SummaryCard.css";

/** Shows in a transcript what a bot or an earlier agent did. */
export function SummaryCard({ entry, agentName }: { entry: PlacedSummary; agentName: (id: string) => string }) {
  if ("session" in entry) return <BotCard session={entry.session} />;
  const { summary } = entry;
  return (
    <Card icon={summaryIcon} title={t("agent", { agent: agentName(summary.agent) })} note={summaryOrigin(summary)}>
      <SummaryText text={summary.text} />
      <Facts facts={furtherParts(summary).map(({ name, value }) => [t(name), value])} />
    </Card>
  );
}

export function summaryOrigin({ isEdited, isFromModel }: SegmentSummary): string {
  return t(isEdited ? "edited" : isFromModel ? "fromModel" : "extracted");
}

function BotCard({ session: { tasks, reason, ending, summary } }: { session: BotSession }) {
  const note = reason ? t(`reason.${reason}`) : ending ? t(`ending.${ending}`) : undefined;
  return (
    <Card icon={botIcon} title={t("bot")} note={note}>
      {tasks.map(({ intent, description, slots, isComplete }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an intent can repeat, and the rows hold no state
        <div key={index} className="summary-task">
          <p className="row">
            <strong>{description ?? labelOf(intent)}</strong>
            {!isComplete && <Badge tone="warning">{t("unfinished")}</Badge>}
          </p>
          <Facts facts={[...textFields(slots)].map(([name, value]) => [labelOf(name), value])} />
        </div>
      ))}
      {tasks.length === 0 && !summary && <p className="muted">{t("noIntent")}</p>}
      <SummaryText text={summary} />
    </Card>
  );
}

function SummaryText({ text }: { text?: string | null }) {
  return text ? (
    <p className="summary-text" dir="auto">
      {text}
    </p>
  ) : null;
}

function Card({ icon, title, note, children }: { icon: string; title: string; note?: string; children: ReactNode }) {
  return (
    <article className="summary-card" aria-label={title}>
      <p className="summary-heading">
        <Icon icon={icon} />
        <strong>{title}</strong>
        <span>{note}</span>
      </p>
      {children}
    </article>
  );
}
