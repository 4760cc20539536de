import { isTextField } from "./textFields";

/** Safari ends a composition before it reports the key that ended it. Only this key code marks that key press. */
const inputMethodKeyCode = 229;

/**
 * Hides the keys that operate an input method (IME) from every handler inside `root`, and stops them from submitting a
 * form or closing a dialog. Call it before adding any other key listener to `root`.
 */
export function guardInputMethod(root: Window | ShadowRoot): void {
  /** The key that the input method has taken, until it is released. */
  let taken: string | undefined;
  const hideIfTaken = (event: Event) => {
    if (taken !== undefined) event.stopImmediatePropagation();
  };
  const listeners: Record<string, (event: Event) => void> = {
    keydown: (event) => {
      taken = isForInputMethod(event) ? event.key : undefined;
      hideIfTaken(event);
    },
    keypress: (event) => {
      if (taken === "Enter" && event.target instanceof HTMLInputElement) event.preventDefault();
      hideIfTaken(event);
    },
    keyup: (event) => {
      hideIfTaken(event);
      taken = undefined;
    },
    cancel: (event) => {
      if (taken !== "Escape") return;
      event.preventDefault();
      event.stopImmediatePropagation();
    },
  };
  for (const [type, listener] of Object.entries(listeners)) root.addEventListener(type, listener, true);
}

function isForInputMethod(event: Event): event is KeyboardEvent {
  if (!(event instanceof KeyboardEvent) || !isTextField(event.target)) return false;
  return event.isComposing || event.keyCode === inputMethodKeyCode;
}
