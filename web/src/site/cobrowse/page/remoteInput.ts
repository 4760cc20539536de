import type { Blocking } from "./blocking";
import type { Masking } from "./masking";
import { lineage, targetOf } from "./tree";

const notTyped = ["checkbox", "radio", "submit", "button", "reset", "image", "hidden"];

/** Performs the agent's clicks and typing, except on blocked controls. */
export class RemoteInput {
  /** True from a command until the customer's next input. The site's reactions then count as the agent's. */
  private isAgentsTurn = false;
  private isActing = false;

  constructor(
    private readonly masking: Masking,
    private readonly blocking: Blocking,
    signal: AbortSignal,
  ) {
    for (const type of ["pointerdown", "keydown", "click", "submit"]) {
      window.addEventListener(type, (event) => this.guard(event), { capture: true, signal });
    }
  }

  click(element: Element): void {
    if (!this.canUse(element) || this.blocking.surrounds(element)) return;
    const { x, y, width, height } = element.getBoundingClientRect();
    const details = { bubbles: true, cancelable: true, composed: true, view: window };
    const at = { ...details, clientX: x + width / 2, clientY: y + height / 2, isPrimary: true, pointerType: "mouse" };
    this.act(() => {
      for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
        element.dispatchEvent(type.startsWith("pointer") ? new PointerEvent(type, at) : new MouseEvent(type, at));
      }
    });
  }

  /** For a list, `value` has the positions of the selected options, separated by commas. */
  enter(element: Element, value: string): void {
    if (!this.canUse(element)) return;
    if (element instanceof HTMLSelectElement) {
      const chosen = [...element.options].filter(({ index }) => value.split(",").includes(String(index)));
      if (chosen.some((option) => option.matches(":disabled") || this.blocking.covers(option))) return;
      for (const option of element.options) option.selected = chosen.includes(option);
    } else if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement) {
      if (element.readOnly || notTyped.includes(element.type) || this.masking.valueOf(element) !== element.value)
        return;
      const text = element.maxLength < 0 ? value : value.slice(0, element.maxLength);
      // React replaces the element's own setter, and ignores the event for a value that was set through it.
      Reflect.set(Object.getPrototypeOf(element), "value", text, element);
    } else {
      return;
    }
    this.act(() => {
      for (const type of ["input", "change"]) element.dispatchEvent(new Event(type, { bubbles: true, composed: true }));
    });
    this.masking.agentValues.set(element, element.value);
  }

  private canUse(element: Element): boolean {
    const isOff = lineage(element).some((other) => other.matches("[inert], :disabled:not(fieldset)"));
    return !isOff && element.getClientRects().length > 0 && !this.blocking.covers(element);
  }

  private act(action: () => void): void {
    this.isAgentsTurn = true;
    this.isActing = true;
    action();
    this.isActing = false;
  }

  /** Stops a script of the site from passing the agent's input on to a blocked control. */
  private guard(event: Event): void {
    if (event.isTrusted && event.type !== "submit" && !this.isActing) this.isAgentsTurn = false;
    const target = targetOf(event);
    if (!this.isAgentsTurn || !target) return;
    const isBlocked =
      event instanceof SubmitEvent && target instanceof HTMLFormElement
        ? this.blocking.blocksForm(target, event.submitter)
        : this.blocking.covers(target);
    if (!isBlocked) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }
}
