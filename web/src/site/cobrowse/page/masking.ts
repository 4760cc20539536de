import { resemblesCardNumber, withoutCardNumbers, withoutDigits } from "./cardNumbers";
import { type Field, focusedElement, isField, type Root } from "./tree";

const maskAttribute = "data-tandem-mask";
const secretPurpose = /(^|\s)(cc-|one-time-code|current-password|new-password)/i;
const secretName = new RegExp(
  [
    "pass ?(word|wd|code|phrase)|card ?(num|no\\b|code|holder|exp)|(credit|debit) ?card|(security|verification) ?code",
    "\\b(pass|pwd|pin|t?otp|cc|cc(num|number|exp)|cv[cv]|csc|pan|iban|ssn|expiry|exp (month|year|date))\\b",
  ].join("|"),
);

/** Turns "cardNumber" and "card_number2" into "card number". */
function words(text: string): string {
  return text
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .toLowerCase()
    .replace(/[^a-z]+/g, " ");
}

function isSecret(field: Field): boolean {
  if (field.type === "password" || secretPurpose.test(field.getAttribute("autocomplete") ?? "")) return true;
  if (["hidden", "checkbox", "radio", "submit", "button", "reset", "image"].includes(field.type)) return false;
  const labels = [...(field.labels ?? [])].map((label) => label.textContent);
  const names = ["name", "id", "aria-label", "placeholder"].map((name) => field.getAttribute(name));
  if ([...names, ...labels].some((name) => name && secretName.test(words(name)))) return true;
  return !(field instanceof HTMLSelectElement) && resemblesCardNumber(field.value);
}

/** Decides what must not leave the browser. A node that has been masked stays so, wherever the page moves it. */
export class Masking {
  selectors: string[] = [];
  /** The values that the agent has typed, whose digits need no hiding. */
  readonly agentValues = new WeakMap<Element, string>();
  private readonly masked = new WeakSet<Node>();
  /** Covers a field that the page replaces, and the other buttons of a radio group. */
  private readonly maskedNames = new Set<string>();

  /** `passwords` are the fields that were password fields before this script was loaded. */
  constructor(private readonly passwords: WeakSet<object>) {}

  has(node: Node): boolean {
    return this.masked.has(node);
  }

  /** Finds what is masked in a document or a shadow root now. Call it before reading any node of that root. */
  scan(root: Root): void {
    const found = [`[${maskAttribute}]`, ...this.selectors].flatMap((selector) => [...root.querySelectorAll(selector)]);
    const fields = [...root.querySelectorAll<Field>("input, textarea, select")];
    const seen = new Set<Node>();
    for (const element of found) this.add(element, seen);
    for (const field of fields) if (this.passwords.has(field) || isSecret(field)) this.add(field, seen);
    for (const field of fields) if (this.maskedNames.has(field.name || field.id)) this.add(field, seen);
  }

  /** Covers the states that lasted too briefly for a scan. */
  noteChange({ target, attributeName, oldValue, addedNodes, removedNodes }: MutationRecord): void {
    const wasPassword = attributeName === "type" && oldValue?.toLowerCase() === "password";
    if (wasPassword || attributeName === maskAttribute) this.add(target);
    if (this.has(target)) for (const node of [...addedNodes, ...removedNodes]) this.add(node);
  }

  /** Masks a node and all that is shown in it. */
  add(node: Node, seen = new Set<Node>()): void {
    if (seen.has(node)) return;
    seen.add(node);
    this.masked.add(node);
    if (isField(node) && (node.name || node.id)) this.maskedNames.add(node.name || node.id);
    // The other options would give away whether this one is selected.
    const list = node instanceof HTMLOptionElement ? node.closest("select") : null;
    const shadow = node instanceof Element ? node.shadowRoot : null;
    const slotted = node instanceof HTMLSlotElement ? node.assignedNodes() : [];
    for (const other of [...node.childNodes, ...slotted, shadow, list]) if (other) this.add(other, seen);
  }

  /** The first digits of a card number look like any others, so digits stay hidden while the customer types. */
  valueOf(field: HTMLInputElement | HTMLTextAreaElement): string {
    const canType = ["text", "textarea", "tel", "number", "search", "email", "url"].includes(field.type);
    const isTyping = canType && field === focusedElement() && this.agentValues.get(field) !== field.value;
    return isTyping ? withoutDigits(field.value) : withoutCardNumbers(field.value);
  }

  textOf({ data, parentElement }: Text): string {
    const isEditable = /\d/.test(data) && parentElement?.isContentEditable;
    const isHidden = isEditable && (resemblesCardNumber(data) || focusedElement()?.contains(parentElement));
    return isHidden ? withoutDigits(data) : withoutCardNumbers(data);
  }
}
