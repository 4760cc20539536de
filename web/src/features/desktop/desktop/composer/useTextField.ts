import { useEffect, useLayoutEffect, useRef } from "react";
import { useLatest } from "../../../../shared/state";
import { mayAutoFocus } from "../focus";

/** Laying out a megabyte of text freezes the page for seconds, so a paste this far over every limit is cancelled. */
export const maxFieldLength = 100_000;

interface Selection {
  start: number;
  end: number;
}

/** Gives the composer the focus after an action, whose button has disappeared or was in the More menu. */
export function recoverFocus(): void {
  if (!document.activeElement?.matches("body, .conversation-more") || !mayAutoFocus()) return;
  document.querySelector<HTMLElement>(".composer :is(.rich-text, textarea)")?.focus();
}

/** Puts the cursor at the end of a text area as it appears, so that no key press is lost when it replaces another. */
export function useAutoFocus(isWanted: boolean) {
  const ref = useRef<HTMLTextAreaElement>(null);
  const wasWanted = useRef(isWanted);
  useLayoutEffect(() => {
    const field = ref.current;
    if (!field || !wasWanted.current || !mayAutoFocus()) return;
    field.focus();
    field.setSelectionRange(field.value.length, field.value.length);
  }, []);
  return ref;
}

/** Drives the composer's text area: it grows with its text, and takes the focus when a conversation opens. */
export function useTextField(text: string, onOverflow: (length: number) => void) {
  const ref = useAutoFocus(true);
  useLayoutEffect(() => {
    const field = ref.current;
    if (!field) return;
    field.style.height = "";
    if (text) field.style.height = `${field.scrollHeight}px`;
  }, [ref, text]);
  const guard = useLatest((event: InputEvent) => {
    const length = text.length + (event.data?.length ?? 0);
    if (length <= maxFieldLength) return;
    event.preventDefault();
    onOverflow(length);
  });
  useEffect(() => {
    const field = ref.current;
    field?.addEventListener("beforeinput", guard);
    return () => field?.removeEventListener("beforeinput", guard);
  }, [ref, guard]);
  return {
    ref,
    selection: (): Selection => ({ start: ref.current?.selectionStart ?? 0, end: ref.current?.selectionEnd ?? 0 }),
    focus: (selection?: Selection) => {
      ref.current?.focus();
      if (selection) ref.current?.setSelectionRange(selection.start, selection.end);
    },
  };
}
