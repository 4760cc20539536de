import { api, useLoad, usePolled } from "../../api";
import type { Conversation, ConversationNames, Message, Note } from "../../api/generated";
import { Bubble, NoteForm } from "../../conversation";
import { MessageCards, QuickReplies, WhenLoaded } from "../../ui";
import { customerOf } from "../model";
import { t } from "../texts";

const messageLimit = 200;

/** The newest messages with the internal notes between them, and a field for a new note. */
export function Transcript({ conversation, names }: { conversation: Conversation; names?: ConversationNames }) {
  const { id, messageCount } = conversation;
  const messages = useLoad(
    (signal) => api.get("/conversations/{id}/messages", { path: { id }, query: { limit: messageLimit }, signal }),
    [messageCount],
    { keepPrevious: true },
  );
  const notes = usePolled((signal) => api.get("/conversations/{id}/notes", { path: { id }, signal }), [id]);
  const entries = [...[...(messages.data?.items ?? [])].reverse(), ...(notes.data?.items ?? [])].sort(
    (a, b) => Date.parse(a.time) - Date.parse(b.time),
  );
  const bubble = (entry: Message | Note) => {
    const shared = { time: entry.time, text: entry.text, isGrouped: false };
    if ("kind" in entry)
      return <Bubble key={`note-${entry.id}`} from={entry.kind} author={entry.author.name} {...shared} />;
    const { number, from, agent, attachments, cards, quickReplies } = entry;
    const chosen =
      messages.data?.items.flatMap(({ choice }) => (choice?.message === number ? [choice.payload] : [])) ?? [];
    const sender = agent ? (names?.agents[agent] ?? agent) : t("automatic");
    return (
      <Bubble
        key={number}
        from={from}
        author={from === "customer" ? customerOf(conversation) : sender}
        files={{ conversation: id, attachments }}
        {...shared}
      >
        {cards && <MessageCards cards={cards} chosen={chosen} />}
        {quickReplies && <QuickReplies replies={quickReplies} chosen={chosen} />}
      </Bubble>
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
