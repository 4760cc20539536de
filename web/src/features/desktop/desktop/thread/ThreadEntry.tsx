import { serverNow } from "../../../../shared/api";
import { hasChatMarkup } from "../../../../shared/channels";
import { SummaryCard } from "../../../../shared/conversation";
import { formatDate, formatTime } from "../../../../shared/text";
import { type ConversationData, nameOf } from "../model/conversationData";
import type { Entry } from "../model/timeline";
import { t } from "../texts";
import { NoteMessage } from "./NoteMessage";
import { OutgoingMessage } from "./OutgoingMessage";
import { StoredMessage } from "./StoredMessage";

interface ThreadEntryProps {
  entry: Entry;
  data: ConversationData;
  isGrouped: boolean;
  /** The number of the agent's newest reply, which shows its delivery state in words. */
  lastReply: number | undefined;
}

/** Picks the component for a kind of entry. */
export function ThreadEntry({ entry, data, isGrouped, lastReply }: ThreadEntryProps) {
  switch (entry.kind) {
    case "day":
      return <p className="thread-day">{dayName(entry.time)}</p>;
    case "event":
      return (
        <p className="thread-event">
          {entry.text} · {formatTime(entry.time)}
        </p>
      );
    case "message":
      return (
        <StoredMessage
          message={entry.message}
          data={data}
          isGrouped={isGrouped}
          isLastReply={entry.message.number === lastReply}
        />
      );
    case "note":
      return <NoteMessage note={entry.note} data={data} isGrouped={isGrouped} />;
    case "summary":
      return <SummaryCard entry={entry.placed} agentName={(id) => nameOf(data.names, "agents", id)} />;
    case "outgoing":
      return <OutgoingMessage entry={entry.outgoing} isFormatted={hasChatMarkup(data.channel)} isGrouped={isGrouped} />;
  }
}

function dayName(time: number): string {
  const date = formatDate(time);
  return date === formatDate(serverNow()) ? t("today") : date;
}
