import { type RefObject, useLayoutEffect, useRef } from "react";

/**
 * Scrolls to the end when a list gets a new last entry, if the previous one was in view. A reader further up stays there.
 *
 * @param newest The key of the list's last child.
 */
export function useNewestInView(newest: string | undefined): RefObject<HTMLElement> {
  const list = useRef<HTMLElement>(null);
  const last = useRef<Element | null>();
  useLayoutEffect(() => {
    const previous = last.current;
    last.current = newest ? list.current?.lastElementChild : undefined;
    const scroller = list.current?.closest(".record-scroller, .ui-page-body");
    if (!previous?.isConnected || !scroller) return;
    if (previous.getBoundingClientRect().bottom <= scroller.getBoundingClientRect().bottom)
      scroller.scrollTop = scroller.scrollHeight;
  }, [newest]);
  return list;
}
