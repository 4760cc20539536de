import { flushSync } from "react-dom";
import { Store, useStore } from "../../../../shared/state";

type Size = "collapsed" | "normal" | "large";

/** The size that the agent has last chosen. The composers of other conversations have the normal one. */
const chosen = new Store<{ conversation: string; size: Size } | undefined>(undefined);

export function useComposerSize(conversation: string): [Size, (size: Size) => void] {
  const last = useStore(chosen);
  return [last?.conversation === conversation ? last.size : "normal", (size) => chosen.set({ conversation, size })];
}

/** Makes a collapsed composer visible at once, so that it can take the focus. */
export function expandComposer(conversation: string): void {
  const last = chosen.get();
  if (last?.conversation === conversation && last.size === "collapsed") flushSync(() => chosen.set(undefined));
}

/** Shows the composer, and puts the cursor into To or into the text. */
export function openComposer(conversation: string, needsRecipient = false): void {
  expandComposer(conversation);
  const field = needsRecipient ? ".mail-fields [role=combobox]" : ".composer :is(.rich-text, textarea)";
  document.querySelector<HTMLElement>(field)?.focus();
}
