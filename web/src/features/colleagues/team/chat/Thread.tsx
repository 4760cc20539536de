import downIcon from "icons/arrow-down.svg";
import chatIcon from "icons/chat-left-dots.svg";
import { Fragment, useEffect, useLayoutEffect, useRef, useState } from "react";
import { api, errorMessage, useAction } from "../../../../shared/api";
import type { TeamChat, TeamMessage } from "../../../../shared/api/generated";
import { useStore } from "../../../../shared/state";
import { formatDate } from "../../../../shared/text";
import { Banner, Button, EmptyState, ErrorState, Skeleton, usePageIsVisible } from "../../../../shared/ui";
import { useTeam } from "../state/context";
import { t } from "../texts";
import { OutgoingMessage, StoredMessage } from "./Message";
import { useMessages } from "./useMessages";

const nearEndPixels = 40;
const groupMs = 5 * 60_000;

/** A chat's messages. They count as read while the end of the thread is on screen. */
export function Thread({ chat }: { chat: TeamChat }) {
  const { id, read } = chat;
  const { outbox } = useTeam();
  const { thread, messages, error } = useMessages(id);
  const older = useAction(() => thread.loadOlder());
  const [firstUnread] = useState(chat.unread > 0 ? read + 1 : undefined);
  const outgoing = useStore(outbox.entries).filter(
    (entry) => entry.chat === id && !messages?.some(({ clientId }) => clientId === entry.clientId),
  );

  const scroller = useRef<HTMLDivElement>(null);
  const [isAtEnd, setAtEnd] = useState(true);
  const newestOwn = outgoing.at(-1)?.clientId;
  useLayoutEffect(() => {
    if (newestOwn) scroller.current?.scrollTo({ top: 0 });
  }, [newestOwn]);

  const isReading = usePageIsVisible() && isAtEnd;
  useEffect(() => {
    const number = messages?.at(-1)?.number ?? 0;
    if (!isReading || number <= read) return;
    // After a failure, the next reload of the messages repeats this.
    api.put("/team-chats/{id}/read-mark", { path: { id }, body: { number } }).catch(() => undefined);
  }, [id, isReading, messages, read]);

  return (
    <div className="team-thread">
      <div
        ref={scroller}
        className="team-scroller"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard user must be able to scroll the thread
        tabIndex={0}
        onScroll={({ currentTarget }) => setAtEnd(currentTarget.scrollTop > -nearEndPixels)}
      >
        <div className="team-messages">
          {!messages && (error ? <ErrorState error={error} onRetry={thread.reload} /> : <Skeleton />)}
          {messages?.length === 0 && outgoing.length === 0 && (
            <EmptyState icon={chatIcon} title={t("noMessages")} description={t("noMessagesHint")} />
          )}
          {(messages?.[0]?.number ?? 1) > 1 && (
            <Button size="small" className="team-older" busy={older.busy} onClick={() => older.run()}>
              {t("loadOlder")}
            </Button>
          )}
          {messages && (
            <div role="log" aria-label={t("messages")}>
              <DatedMessages chat={id} messages={messages} firstUnread={firstUnread} />
              {outgoing.map((entry) => (
                <OutgoingMessage key={entry.clientId} entry={entry} />
              ))}
            </div>
          )}
          {messages && error !== undefined && <Banner tone="warning">{errorMessage(error)}</Banner>}
        </div>
      </div>
      {!isAtEnd && (
        <Button
          size="small"
          variant={chat.unread > 0 ? "primary" : "secondary"}
          className="team-jump"
          icon={downIcon}
          onClick={() => scroller.current?.scrollTo({ top: 0 })}
        >
          {t(chat.unread > 0 ? "newMessages" : "jumpToLatest")}
        </Button>
      )}
    </div>
  );
}

interface DatedMessagesProps {
  chat: string;
  messages: readonly TeamMessage[];
  firstUnread?: number;
  readOnly?: boolean;
}

export function DatedMessages({ chat, messages, firstUnread, readOnly }: DatedMessagesProps) {
  return (
    <>
      {messages.map((message, index) => {
        const previous = messages[index - 1];
        const day = formatDate(message.time);
        const startsDay = !previous || formatDate(previous.time) !== day;
        const startsUnread = message.number === firstUnread;
        return (
          <Fragment key={message.number}>
            {startsDay && <p className="team-divider">{day}</p>}
            {startsUnread && <p className="team-divider team-unread">{t("newMessages")}</p>}
            <StoredMessage
              chat={chat}
              message={message}
              isGrouped={!startsDay && !startsUnread && continues(previous, message)}
              readOnly={readOnly}
            />
          </Fragment>
        );
      })}
    </>
  );
}

function continues(previous: TeamMessage, message: TeamMessage): boolean {
  return (
    previous.kind === "text" &&
    previous.number === message.number - 1 &&
    (["author", "authorName", "conversation"] as const).every((field) => previous[field] === message[field]) &&
    Date.parse(message.time) - Date.parse(previous.time) < groupMs
  );
}
