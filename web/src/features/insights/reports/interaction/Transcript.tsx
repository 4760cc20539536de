import chatIcon from "icons/chat-left-text.svg";
import lockIcon from "icons/lock.svg";
import { useState } from "react";
import { api, hasStatus, readPages, useLoad } from "../../../../shared/api";
import type { Message, SpokenMessage } from "../../../../shared/api/generated";
import { TranscriptMessage } from "../../../../shared/channels";
import { Bubble, placeSummaries, RedactButton, SummaryCard } from "../../../../shared/conversation";
import { Button, DeliveryStatus, EmptyState, WhenLoaded } from "../../../../shared/ui";
import { t } from "./texts";

interface TranscriptProps {
  id: string;
  /** Adds the transcription of what the customer and the agents said. */
  hasCalls: boolean;
  agentName: (id: string) => string;
  timeZone: string;
  onRedacted: () => void;
}

/** Reads the newest pages of messages, and all spoken ones. */
async function readMessages(id: string, pages: number, hasCalls: boolean, signal: AbortSignal) {
  const [{ items, nextCursor }, spoken] = await Promise.all([
    readPages<Message>(
      (cursor) => api.get("/conversations/{id}/messages", { path: { id }, query: { cursor, limit: 500 }, signal }),
      pages,
    ),
    hasCalls ? api.get("/conversations/{id}/spoken-messages", { path: { id }, signal }) : undefined,
  ]);
  return { written: items, spoken: spoken?.items ?? [], nextCursor };
}

export function Transcript({ id, hasCalls, agentName, timeZone, onRedacted }: TranscriptProps) {
  const [pages, setPages] = useState(1);
  const messages = useLoad((signal) => readMessages(id, pages, hasCalls, signal), [id, pages, hasCalls], {
    keepPrevious: true,
  });
  // A conversation without a channel account responds with 404, and its messages are drawn plainly.
  const channel = useLoad(
    (signal) => api.get("/conversations/{id}/channel", { path: { id }, query: { after: 0 }, signal }),
    [id],
  );
  const summaries = useLoad((signal) => api.get("/conversations/{id}/summaries", { path: { id }, signal }), [id]);
  if (hasStatus(messages.error, 403)) return <EmptyState icon={lockIcon} title={t("transcriptForbidden")} />;
  if (hasStatus(messages.error, 404, 410))
    return <EmptyState icon={chatIcon} title={t("noTranscript")} description={t("unavailable")} />;
  if (messages.data?.written.length === 0 && messages.data.spoken.length === 0)
    return <EmptyState icon={chatIcon} title={t(hasCalls ? "notTranscribed" : "noMessages")} />;
  const reload = () => {
    for (const part of [messages, channel, summaries]) part.reload();
    onRedacted();
  };
  const authorOf = ({ from, agent }: Message | SpokenMessage) => (agent ? agentName(agent) : t(from));
  return (
    <WhenLoaded result={messages}>
      {({ written, spoken, nextCursor }) => (
        <>
          {summaries.data &&
            placeSummaries(summaries.data).map((entry) => (
              <SummaryCard key={entry.key} entry={entry} agentName={agentName} />
            ))}
          {nextCursor && (
            <Button busy={messages.loading} onClick={() => setPages(pages + 1)}>
              {t("older")}
            </Button>
          )}
          {[...written].reverse().map((message) => (
            <TranscriptMessage
              key={message.number}
              conversation={id}
              channel={channel.data}
              message={message}
              messages={written}
              author={authorOf(message)}
              timeZone={timeZone}
              actions={<RedactButton conversation={id} message={message} onDone={reload} />}
              footer={message.delivery?.state === "failed" && <DeliveryStatus {...message.delivery} />}
            />
          ))}
          {spoken.length > 0 && <p className="reports-spoken muted">{t("spoken")}</p>}
          {spoken.map((message) => (
            <Bubble
              key={message.number}
              {...message}
              author={authorOf(message)}
              isGrouped={false}
              timeZone={timeZone}
              actions={<RedactButton conversation={id} message={message} isSpoken onDone={reload} />}
            />
          ))}
        </>
      )}
    </WhenLoaded>
  );
}
