import closeIcon from "icons/x-lg.svg";
import { useEffect, useRef } from "react";
import { api, useLoad, usePolled } from "../../../../shared/api";
import type { Conversation, ConversationNames, Explanation } from "../../../../shared/api/generated";
import { HoldBanner, isSpoken } from "../../../../shared/conversation";
import { usePhone } from "../../../../shared/phone";
import { formatList } from "../../../../shared/text";
import { Badge, IconButton, LinkButton, mediumOf, WhenLoaded } from "../../../../shared/ui";
import { ConversationTasks, useConversationTasks } from "../../../../shared/workitem";
import { customerOf, useCanSupervise } from "../model";
import { t } from "../texts";
import { explainWait } from "./explainWait";
import { Interventions, isUnanswered } from "./Interventions";
import { Listening, useListening } from "./Listening";
import { MonitorButton, useMonitoring } from "./Monitoring";
import { Transcript } from "./Transcript";
import "./ConversationPanel.css";

const writtenMedia = ["chat", "message", "email", "social"];

/** One interaction beside the list: why it waits, its offers, its messages, and the supervisor's actions. */
export function ConversationPanel({ id, onClose }: { id: string; onClose: () => void }) {
  const result = usePolled((signal) => api.get("/conversations/{id}", { path: { id }, signal }), [id]);
  const panel = useRef<HTMLElement>(null);
  useEffect(() => panel.current?.focus(), []);
  return (
    <section ref={panel} className="live-panel" aria-label={t("interaction")} tabIndex={-1}>
      <div className="live-panel-header row">
        <h2 className="truncate">{result.data ? customerOf(result.data) : t("interaction")}</h2>
        {result.data && <Badge tone="accent">{t(`state.${result.data.state}`)}</Badge>}
        <IconButton size="small" icon={closeIcon} label={t("close")} onClick={onClose} />
      </div>
      <WhenLoaded result={result}>
        {(conversation) => <Details conversation={conversation} onChange={result.reload} />}
      </WhenLoaded>
    </section>
  );
}

function Details({ conversation, onChange }: { conversation: Conversation; onChange: () => void }) {
  const { id, queue, mediaType, owner, state, segments } = conversation;
  const [path, routing] = [{ id }, [queue, state, segments]];
  const names = useLoad((signal) => api.get("/conversations/{id}/names", { path, signal }), routing, {
    keepPrevious: true,
  }).data;
  const offers = useLoad((signal) => api.get("/conversations/{id}/explanations", { path, signal }), routing, {
    keepPrevious: true,
  }).data?.items;
  const canSupervise = useCanSupervise();
  const canRead = canSupervise && writtenMedia.includes(mediaType);
  const monitoring = useMonitoring(conversation, canRead);
  const canListen = usePhone().isAvailable && canSupervise && isSpoken(mediaType);
  const isListening = useListening(conversation).length > 0;
  const agent = state !== "ended" && owner ? (names?.agents[owner] ?? owner) : undefined;
  return (
    <>
      <div className="live-panel-summary stack">
        <HoldBanner id={id} />
        <p className="muted">
          {[mediumOf(mediaType).label, names?.queues[queue] ?? queue, agent].filter(Boolean).join(" · ")}
        </p>
        {canListen && agent && state !== "dialing" && <Listening conversation={conversation} onChange={onChange} />}
        {canSupervise && state !== "ended" && (
          <div className="live-panel-actions row">
            {canRead && agent && <MonitorButton id={id} segment={monitoring} onChange={onChange} />}
            <Interventions conversation={conversation} onChange={onChange} />
            {mediaType === "workitem" && <LinkButton to={`/tasks/items/${id}`}>{t("openWorkItem")}</LinkButton>}
          </div>
        )}
        {isUnanswered(conversation) && <WhyWaiting id={id} names={names} />}
        {!!offers?.length && <Offers offers={offers} names={names} />}
        <Tasks id={id} state={state} />
      </div>
      {canListen && isListening && <Transcript conversation={conversation} names={names} />}
      {canRead &&
        (agent && !monitoring ? (
          <p className="live-note">{t("monitorHint")}</p>
        ) : (
          <Transcript conversation={conversation} names={names} />
        ))}
    </>
  );
}

function Tasks({ id, state }: { id: string; state: string }) {
  const result = useConversationTasks(id, state);
  if (!result.data?.items.length) return null;
  return (
    <div className="live-sentences">
      <h3>{t("tasks")}</h3>
      <ConversationTasks result={result} />
    </div>
  );
}

function WhyWaiting({ id, names }: { id: string; names?: ConversationNames }) {
  const result = usePolled((signal) => api.get("/conversations/{id}/explanation", { path: { id }, signal }), [id]);
  return (
    <div className="live-sentences">
      <h3>{t("why")}</h3>
      <WhenLoaded result={result}>
        {(why) => (
          <ul aria-label={t("why")}>
            {explainWait(why, (skill) => names?.skills[skill] ?? skill).map((sentence) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        )}
      </WhenLoaded>
    </div>
  );
}

const otherOutcomes = ["alerting", "declined", "unanswered", "withdrawn"] as const;

function Offers({ offers, names }: { offers: readonly Explanation[]; names?: ConversationNames }) {
  const nameOf = ({ agent }: { agent: string }) => names?.agents[agent] ?? agent;
  const preferred = [...new Set(offers.flatMap((offer) => offer.preferredAgents ?? []).map(nameOf))];
  return (
    <div className="live-sentences">
      <h3>{t("offers")}</h3>
      <ul aria-label={t("offers")}>
        {preferred.length > 0 && <li>{t("preferredAgents", { agents: formatList(preferred) })}</li>}
        {offers.map((offer) => (
          <li key={offer.segment}>
            {t(`offer.${otherOutcomes.find((each) => each === offer.outcome) ?? "accepted"}`, { agent: nameOf(offer) })}
          </li>
        ))}
      </ul>
    </div>
  );
}
