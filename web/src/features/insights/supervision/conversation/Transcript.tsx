import { api, useLoad, usePolled } from "../../../../shared/api";
import type { Conversation, ConversationNames, Message, Note } from "../../../../shared/api/generated";
import { accountChannel, TranscriptMessage } from "../../../../shared/channels";
import {
  Bubble,
  isSpoken,
  NoteForm,
  type PlacedSummary,
  placeSummaries,
  RedactButton,
  readSpoken,
  SummaryCard,
} from "../../../../shared/conversation";
import { DeliveryStatus, WhenLoaded } from "../../../../shared/ui";
import { customerOf } from "../model";
import { t } from "../texts";

const messageLimit = 200;
const slowPollMs = 5000;

/** The newest messages with the internal notes and summaries between them, and a field for a new note. */
export function Transcript({ conversation, names }: { conversation: Conversation; names?: ConversationNames }) {
  const { id, messageCount, redactionCount } = conversation;
  const messages = useLoad(
    (signal) => api.get("/conversations/{id}/messages", { path: { id }, query: { limit: messageLimit }, signal }),
    [messageCount, redactionCount],
    { keepPrevious: true },
  );
  const spoken = usePolled(async () => (isSpoken(conversation.mediaType) ? readSpoken(id) : []), [id]);
  const notes = usePolled((signal) => api.get("/conversations/{id}/notes", { path: { id }, signal }), [id]);
  const query = { after: Math.max((messageCount ?? 0) - messageLimit, 0) };
  const channel = usePolled(
    async (signal) =>
      accountChannel(conversation)
        ? api.get("/conversations/{id}/channel", { path: { id }, query, signal })
        : undefined,
    [messageCount],
    slowPollMs,
    { keepPrevious: true },
  );
  const summaries = usePolled(
    (signal) => api.get("/conversations/{id}/summaries", { path: { id }, signal }),
    [id],
    slowPollMs,
  );
  const entries = [
    ...[...(messages.data?.items ?? [])].reverse(),
    ...(spoken.data ?? []),
    ...(notes.data?.items ?? []),
    ...(summaries.data ? placeSummaries(summaries.data, conversation.segments) : []),
  ].sort((a, b) => new Date(a.time).getTime() - new Date(b.time).getTime());
  const agentName = (agent: string) => names?.agents[agent] ?? agent;
  const bubble = (entry: Message | Note | PlacedSummary) => {
    if ("key" in entry) return <SummaryCard key={entry.key} entry={entry} agentName={agentName} />;
    const shared = { time: entry.time, text: entry.text, isGrouped: false };
    if ("kind" in entry) {
      const actions = <RedactButton conversation={id} note={entry} onDone={notes.reload} />;
      return (
        <Bubble key={`note-${entry.id}`} from={entry.kind} author={entry.author.name} actions={actions} {...shared} />
      );
    }
    const isCall = spoken.data?.some((line) => line === entry);
    const { number, from, agent, delivery } = entry;
    const sender = agent ? agentName(agent) : t("automatic");
    return (
      <TranscriptMessage
        key={number}
        conversation={id}
        channel={channel.data}
        message={entry}
        messages={messages.data?.items ?? []}
        author={from === "customer" ? customerOf(conversation) : sender}
        actions={
          <RedactButton
            conversation={id}
            message={entry}
            isSpoken={isCall}
            onDone={(isCall ? spoken : messages).reload}
          />
        }
        footer={delivery?.state === "failed" && <DeliveryStatus {...delivery} />}
      />
    );
  };
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the messages. */}
      <div className="live-transcript" role="log" aria-label={t("messages")} tabIndex={0}>
        <div>
          {messages.data?.nextCursor && <p className="muted">{t("newestMessages", { count: messageLimit })}</p>}
          <WhenLoaded result={messages}>
            {() => (entries.length > 0 ? entries.map(bubble) : <p className="muted">{t("noMessages")}</p>)}
          </WhenLoaded>
        </div>
      </div>
      <div className="live-coach">
        <NoteForm id={id} placeholder={t("notePlaceholder")} onSent={notes.reload} />
      </div>
    </>
  );
}
