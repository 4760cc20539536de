import downIcon from "icons/arrow-down.svg";
import { useEffect, useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore } from "react";
import { errorMessage, useAction } from "../../../../shared/api";
import { ReadingContext } from "../../../../shared/channels";
import { placeSummaries } from "../../../../shared/conversation";
import { useCall } from "../../../../shared/phone";
import { useLatest, useStore } from "../../../../shared/state";
import { Banner, Button, ErrorState, Skeleton, toastError, usePageIsVisible } from "../../../../shared/ui";
import { t as callText } from "../call/texts";
import { isWritten } from "../model/conversationData";
import { titleOf } from "../model/identity";
import { buildTimeline, continuesGroup } from "../model/timeline";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t } from "../texts";
import { ThreadEntry } from "./ThreadEntry";
import { useMailThread } from "./useMailThread";
import "./Thread.css";

/** Within this distance of the end, the thread follows new messages and counts them as read. */
const nearEndPixels = 40;

/** Messages, notes and routing events in order. It scrolls from its end, so older history adds itself out of sight. */
export function Thread({ work }: { work: Work }) {
  const { id, data, segment, unread } = work;
  const desktop = useDesktop();
  const { me } = desktop;
  const live = desktop.conversation(id);
  const call = useCall(id);
  const outgoing = useStore(desktop.outbox.entries);
  const inWrapUp = work.wrapUp?.segment.id;
  const entries = useMemo(() => {
    const placed = data.summaries ? placeSummaries(data.summaries, data.conversation?.segments) : [];
    // The wrap-up form has the agent's own summary.
    const others = placed.filter((each) => !("summary" in each && each.summary.segment === inWrapUp));
    return buildTimeline(data, outgoing, me, others);
  }, [data, outgoing, me, inWrapUp]);
  const older = useAction(async () => live?.loadOlder().catch(toastError));
  const draft = desktop.drafts.of(id);
  const answered = useSyncExternalStore(draft.subscribe, () => draft.get().options?.inReplyTo ?? undefined);
  useEffect(() => void live?.loadFactsFrom(answered), [live, answered]);

  const scroller = useRef<HTMLDivElement>(null);
  const mail = useMailThread(work, scroller);
  const [isChatAtEnd, setAtEnd] = useState(true);
  const isAtEnd = mail?.isAtEnd ?? isChatAtEnd;
  const scrollToEnd = () => scroller.current?.scrollTo({ top: 0 });
  const showOwn = useLatest(mail?.showOwn ?? scrollToEnd);
  const newestOwn = outgoing.filter(({ conversation }) => conversation === id).at(-1)?.key;
  useLayoutEffect(() => {
    if (newestOwn) showOwn();
  }, [newestOwn, showOwn]);

  const isReading = usePageIsVisible() && isAtEnd && (mail?.canMark ?? true);
  useEffect(() => {
    if (isReading) live?.markSeen(!!segment && segment.role !== "consult");
  });

  const { transcript, transcriptError, notesError, conversation } = data;
  const lastReply = transcript?.messages.filter(({ agent }) => agent === me).at(-1)?.number;
  return (
    <div className="thread" data-mail={mail && ""}>
      <div
        ref={scroller}
        className="thread-scroller"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard user must be able to scroll the thread
        tabIndex={0}
        onScroll={mail?.onScroll ?? (({ currentTarget }) => setAtEnd(currentTarget.scrollTop > -nearEndPixels))}
      >
        <div className="thread-content">
          {transcript?.olderCursor && (
            <Button size="small" className="thread-older" busy={older.busy} onClick={() => older.run()}>
              {t("loadOlder")}
            </Button>
          )}
          {transcript ? (
            <div className="thread-log" role="log" aria-label={t("messages")}>
              <ReadingContext.Provider value={mail?.reading}>
                {entries.map((entry, index) => (
                  <ThreadEntry
                    key={entry.key}
                    entry={entry}
                    data={data}
                    isGrouped={continuesGroup(entries[index - 1], entry, me)}
                    lastReply={lastReply}
                  />
                ))}
              </ReadingContext.Provider>
            </div>
          ) : transcriptError === undefined ? (
            <Skeleton />
          ) : (
            <ErrorState error={transcriptError} onRetry={() => live?.reloadMessages()} />
          )}
          {segment && conversation && !data.item && !isWritten(conversation.mediaType) && !data.spoken?.length && (
            <p className="thread-event">{call?.transcription === "on" ? callText("transcribing") : t("callHint")}</p>
          )}
          {transcript && notesError !== undefined && (
            <Banner tone="warning">{t("notesUnavailable", { reason: errorMessage(notesError) })}</Banner>
          )}
          <p className="thread-typing">{data.isCustomerTyping && t("isTyping", { name: titleOf(data) })}</p>
        </div>
      </div>
      {!isAtEnd && (
        <Button
          size="small"
          variant={unread > 0 ? "primary" : "secondary"}
          className="thread-jump"
          icon={downIcon}
          onClick={mail?.showReceived ?? scrollToEnd}
        >
          {unread > 0 ? t("newMessages", { count: unread }) : t("jumpToLatest")}
        </Button>
      )}
    </div>
  );
}
