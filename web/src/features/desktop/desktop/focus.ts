// Rules that stop a sentence from continuing in another conversation's composer.

import { currentPath } from "../../../shared/router";
import { isTextField, mayTakeFocus } from "../../../shared/ui";

const typingPauseMs = 2000;
let lastInputAt = -Infinity;
/** The path that appeared without the agent asking for it. */
let unrequestedPath: string | undefined;

/** Follows the agent's typing, and returns the function that stops it. A click or a shortcut ends the typing. */
export function watchTyping(): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  const record = (isInput: boolean) => {
    lastInputAt = isInput ? performance.now() : -Infinity;
    unrequestedPath = undefined;
  };
  document.addEventListener("input", () => record(isInField()), { signal });
  document.addEventListener("pointerdown", () => record(false), { signal });
  const endOnShortcut = ({ key, altKey, ctrlKey, metaKey }: KeyboardEvent) => {
    if (altKey || (key === "Enter" && (ctrlKey || metaKey))) record(false);
  };
  document.addEventListener("keydown", endOnShortcut, { signal });
  return () => listeners.abort();
}

/** Whether the next key press would enter text in the page's content. */
export function isInField(): boolean {
  const { activeElement } = document;
  return document.hasFocus() && isTextField(activeElement) && activeElement.closest("main") !== null;
}

export function isTyping(): boolean {
  return isInField() && performance.now() - lastInputAt < typingPauseMs;
}

/** Stops the fields at `path` from taking the focus, until the agent acts or the path changes. */
export function withholdFocus(path: string): void {
  unrequestedPath = path;
}

/** Call it when the path has changed. */
export function releaseFocus(): void {
  if (currentPath() !== unrequestedPath) unrequestedPath = undefined;
}

export function mayAutoFocus(): boolean {
  return mayTakeFocus() && currentPath() !== unrequestedPath;
}
