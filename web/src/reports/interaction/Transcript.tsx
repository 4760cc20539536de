import chatIcon from "icons/chat-left-text.svg";
import lockIcon from "icons/lock.svg";
import { useState } from "react";
import { api, hasStatus, readPages, useLoad } from "../../api";
import type { InteractionSegment, Message } from "../../api/generated";
import { TranscriptMessage } from "../../channels";
import { placeSummaries, SummaryCard } from "../../conversation";
import { Button, DeliveryStatus, EmptyState, WhenLoaded } from "../../ui";
import { t } from "./texts";

export function Transcript({
  id,
  segments,
  timeZone,
}: {
  id: string;
  segments: InteractionSegment[];
  timeZone: string;
}) {
  const [pages, setPages] = useState(1);
  const messages = useLoad(
    (signal) =>
      readPages<Message>(
        (cursor) => api.get("/conversations/{id}/messages", { path: { id }, query: { cursor, limit: 500 }, signal }),
        pages,
      ),
    [id, pages],
    { keepPrevious: true },
  );
  // A conversation without a channel account responds with 404, and its messages are drawn plainly.
  const channel = useLoad((signal) => api.get("/conversations/{id}/channel", { path: { id }, signal }), [id]);
  const summaries = useLoad((signal) => api.get("/conversations/{id}/summaries", { path: { id }, signal }), [id]);
  if (hasStatus(messages.error, 403)) return <EmptyState icon={lockIcon} title={t("transcriptForbidden")} />;
  if (hasStatus(messages.error, 404, 410))
    return <EmptyState icon={chatIcon} title={t("noTranscript")} description={t("unavailable")} />;
  if (messages.data?.items.length === 0) return <EmptyState icon={chatIcon} title={t("noMessages")} />;
  const agentName = (agent: string) => segments.find((each) => each.agent === agent)?.agentName || agent;
  const authorOf = ({ from, agent }: Message) => (agent ? agentName(agent) : t(from));
  return (
    <WhenLoaded result={messages}>
      {({ items, nextCursor }) => (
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
          {[...items].reverse().map((message) => (
            <TranscriptMessage
              key={message.number}
              conversation={id}
              channel={channel.data}
              message={message}
              messages={items}
              author={authorOf(message)}
              timeZone={timeZone}
              footer={message.delivery?.state === "failed" && <DeliveryStatus {...message.delivery} />}
            />
          ))}
        </>
      )}
    </WhenLoaded>
  );
}
