import { type RefObject, useEffect, useMemo, useRef, useState, useSyncExternalStore } from "react";
import type { Message } from "../../../../shared/api/generated";
import { accountChannel, type Reading } from "../../../../shared/channels";
import { useLatest } from "../../../../shared/state";
import { type Work, writableKinds } from "../model/work";
import { useDesktop } from "../state/context";

/** A message counts as seen once this much of its top is in view. */
const seenPixels = 40;
const gapPixels = 8;

type Find = (scroller: HTMLElement) => Element | null | undefined;

const last =
  (selector: string): Find =>
  (scroller) =>
    [...scroller.querySelectorAll(selector)].at(-1);
const rangeOf = ({ scrollHeight, clientHeight }: HTMLElement) => scrollHeight - clientHeight;
const firstOpen: Find = (scroller) => scroller.querySelector("[data-open=true]");
const newest = last(".message");
const newestReceived = last('.message:not([data-from="agent"], [data-from="system"])');

/** Returns the first mail that no agent has read or answered, or else the newest one that was received. */
function firstToRead(messages: readonly Message[], readThrough: number): number {
  const answered = messages.filter(({ from }) => from === "agent").at(-1)?.number ?? 0;
  const received = messages.filter(({ from }) => from === "customer");
  const unread = received.find(({ number }) => number > Math.max(readThrough, answered));
  return (unread ?? received.at(-1) ?? messages.at(-1))?.number ?? 0;
}

/**
 * Makes a thread of mail open at the top of the first mail to read. That mail stays in place while frames and pictures
 * load, until the agent scrolls or clicks. Returns nothing for other media.
 */
export function useMailThread(work: Work, scroller: RefObject<HTMLElement>) {
  const { id, data } = work;
  const { transcript, marks } = data;
  const isMail = data.conversation?.mediaType === "email";
  const { drafts } = useDesktop();

  // Reading moves the mark, so the first mail to read is fixed once.
  const [fixed, setFixed] = useState<number>();
  const openFrom = fixed ?? (isMail ? firstToRead(transcript?.messages ?? [], marks?.agent ?? 0) : 0);
  if (isMail && fixed === undefined && transcript?.messages.length && marks) setFixed(openFrom);

  const pinned = useRef<{ find: Find; top?: number; range?: number } | undefined>({ find: firstOpen });
  const [seesNewest, setSeesNewest] = useState(false);
  const [isSettled, setSettled] = useState(false);
  const update = useLatest(() => {
    const element = scroller.current;
    if (!element) return;
    const { top, bottom } = element.getBoundingClientRect();
    const target = pinned.current?.find(element);
    if (target) element.scrollTop += target.getBoundingClientRect().top - top - gapPixels;
    if (pinned.current) Object.assign(pinned.current, { top: element.scrollTop, range: rangeOf(element) });
    // A mail grows when its HTML appears, and may then push the newest one out of view.
    const isInView = (each: Element) =>
      each.getBoundingClientRect().bottom > top && each.getBoundingClientRect().top < bottom;
    setSettled(
      (!!data.channel || !accountChannel(data.conversation)) &&
        ![...element.querySelectorAll("[aria-busy=true]")].some(isInView),
    );
    setSeesNewest((newestReceived(element)?.getBoundingClientRect().top ?? top) < bottom - seenPixels);
  });
  useEffect(() => {
    const element = scroller.current;
    if (!isMail || !element) return;
    const observer = new ResizeObserver(update);
    for (const each of [element, ...element.children]) observer.observe(each);
    const changes = new MutationObserver(update);
    changes.observe(element, { subtree: true, childList: true, attributeFilter: ["aria-busy"] });
    const release = () => {
      pinned.current = undefined;
    };
    element.addEventListener("click", release);
    return () => {
      observer.disconnect();
      changes.disconnect();
      element.removeEventListener("click", release);
    };
  }, [isMail, scroller, update]);
  const show = (find: Find) => {
    pinned.current = { find };
    update();
  };

  const draft = drafts.of(id);
  const answered = useSyncExternalStore(draft.subscribe, () => (isMail && draft.get().options?.inReplyTo) || undefined);
  const canReply = isMail && !!work.segment && writableKinds(work).includes("reply");
  const reading = useMemo((): Reading => {
    const changeReply: Reading["changeReply"] = (change) =>
      drafts.update(id, { ...change(drafts.of(id).get()), kind: "reply" });
    return { openFrom, answered, changeReply: canReply ? changeReply : undefined };
  }, [openFrom, answered, canReply, drafts, id]);

  if (!isMail) return undefined;
  return {
    reading,
    isAtEnd: seesNewest,
    /** False until the first mail to read is known, which a read mark would change, and the mails in view have loaded. */
    canMark: fixed !== undefined && isSettled,
    showReceived: () => show(newestReceived),
    showOwn: () => show(newest),
    onScroll: () => {
      // A wheel over a mail's frame sends this page no event, so a move that no change of size explains is the agent's.
      const [element, expected] = [scroller.current, pinned.current];
      if (element && rangeOf(element) === expected?.range && element.scrollTop !== expected.top)
        pinned.current = undefined;
      update();
    },
  };
}
