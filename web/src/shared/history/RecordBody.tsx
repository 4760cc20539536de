import lockIcon from "icons/lock.svg";
import type { ReactNode } from "react";
import { hasStatus, useSession } from "../api";
import type { Message, Note } from "../api/generated";
import { TranscriptMessage } from "../channels";
import {
  Bubble,
  type BubbleProps,
  Facts,
  HoldBanner,
  NoteForm,
  type PlacedSummary,
  placeSummaries,
  RedactButton,
  SummaryCard,
} from "../conversation";
import { formatDate, textFields } from "../text";
import { Button, DeliveryStatus, EmptyState, StaleBanner, WhenLoaded } from "../ui";
import { caseFacts, Description, itemFacts } from "../workitem";
import { type RecordData, titleOfRecord } from "./record";
import { t } from "./texts";
import { useNewestInView } from "./useNewestInView";
import type { LoadedRecord } from "./useRecord";

/** A conversation's messages with its notes, summaries and wrap-ups between them. Only notes can be added. */
export function RecordBody({ record, withNoteForm }: { record: LoadedRecord; withNoteForm?: boolean }) {
  const mayNote = useSession().permissions.includes("conversations.notes");
  if (hasStatus(record.error, 403, 404))
    return <EmptyState icon={lockIcon} title={t("noAccess")} description={t("noAccessHint")} />;
  return (
    <WhenLoaded result={record}>
      {(data) => (
        <>
          <StaleBanner result={record} />
          <HoldBanner id={data.conversation.id} />
          <Transcript data={data} reload={record.reload}>
            {data.hasOlder && (
              <Button size="small" busy={record.isLoadingOlder} onClick={record.showOlder}>
                {t("showEarlier")}
              </Button>
            )}
          </Transcript>
          {withNoteForm && mayNote && !data.conversation.erasedAt && (
            <div className="record-note">
              <NoteForm id={data.conversation.id} placeholder={t("notePlaceholder")} onSent={record.reload} />
            </div>
          )}
        </>
      )}
    </WhenLoaded>
  );
}

function Transcript({ data, reload, children }: { data: RecordData; reload: () => void; children: ReactNode }) {
  const { item, worktype } = data;
  const entries = entriesOf(data);
  const ref = useNewestInView(entries.at(-1)?.key);
  return (
    <section ref={ref} className="record-transcript" aria-label={t("transcript")}>
      {item && <Description item={item} />}
      {item && <Facts facts={[...itemFacts(item, worktype), ...caseFacts(item, worktype)]} />}
      {children}
      {entries.length === 0 && !item && <p className="muted">{t("noMessages")}</p>}
      {entries.map((entry, index) => {
        const day = formatDate(entry.time);
        const previous = entries[index - 1];
        return (
          <div key={entry.key}>
            {(!previous || formatDate(previous.time) !== day) && <p className="record-day">{day}</p>}
            <EntryView entry={entry} data={data} reload={reload} />
          </div>
        );
      })}
    </section>
  );
}

type Entry = { key: string; time: number } & (
  | { message: Message }
  | { note: Pick<BubbleProps, "from" | "author" | "text" | "mentions" | "footer">; stored?: Note }
  | { placed: PlacedSummary }
);

function agentName({ names }: RecordData, id: string): string {
  return textFields(names.agents).get(id) ?? id;
}

function entriesOf(data: RecordData): Entry[] {
  const { segments } = data.conversation;
  const messages = data.messages.map(
    (message): Entry => ({ key: `m${message.number}`, time: Date.parse(message.time), message }),
  );
  const notes = data.notes.map(
    (stored): Entry => ({
      key: `n${stored.id}`,
      time: Date.parse(stored.time),
      note: { from: stored.kind, author: stored.author.name, text: stored.text, mentions: stored.mentions },
      stored,
    }),
  );
  const wrapUps = segments.flatMap(({ id, agent, notes: text, endedAt }): Entry[] => {
    if (!text || !endedAt) return [];
    const note = { from: "note", author: agentName(data, agent), text, footer: t("wrapUpNote") } as const;
    return [{ key: `w${id}`, time: Date.parse(endedAt), note }];
  });
  const cards = (data.summaries ? placeSummaries(data.summaries, segments) : []).map(
    (placed): Entry => ({ key: placed.key, time: placed.time, placed }),
  );
  const start = data.hasOlder ? (messages[0]?.time ?? 0) : 0;
  return [...messages, ...notes, ...wrapUps, ...cards]
    .filter(({ time }) => time >= start)
    .sort((a, b) => a.time - b.time);
}

function EntryView({ entry, data, reload }: { entry: Entry; data: RecordData; reload: () => void }) {
  const { user, clusterRoles } = useSession();
  if ("placed" in entry) return <SummaryCard entry={entry.placed} agentName={(id) => agentName(data, id)} />;
  const { id, segments } = data.conversation;
  // Agents redact only in their own conversations.
  const mayRedact = clusterRoles.some((role) => role !== "agent") || segments.some(({ agent }) => agent === user.id);
  const target =
    "note" in entry
      ? { note: entry.stored }
      : { message: entry.message, isSpoken: data.spoken?.includes(entry.message) };
  const actions = mayRedact && <RedactButton conversation={id} {...target} onDone={reload} />;
  if ("note" in entry) return <Bubble {...entry.note} time={entry.time} isGrouped={false} actions={actions} />;
  const { from, agent, delivery } = entry.message;
  const sender = agent ? agentName(data, agent) : t("automatic");
  return (
    <TranscriptMessage
      conversation={data.conversation.id}
      channel={data.channel}
      message={entry.message}
      messages={data.messages}
      author={from === "customer" ? titleOfRecord(data) : sender}
      actions={actions}
      footer={delivery?.state === "failed" && <DeliveryStatus {...delivery} />}
    />
  );
}
