import { emailPattern, maxEmailLength, maxNameLength } from "./logic/limits";
import type { Visitor } from "./protocol";
import type { IdentitySource } from "./signIn";

const maxAttributes = 20;
const maxAttributeNameLength = 64;
const maxAttributeLength = 500;

export interface WidgetState {
  isAvailable: boolean;
  isOpen: boolean;
  unread: number;
  /** Why the signed identity was refused, or could not be renewed. */
  identityError?: string;
}

/** The JavaScript API for the embedding site, documented in docs/integrator/widget.md. */
export interface SiteApi {
  open(): void;
  close(): void;
  identify(identity: IdentitySource | null): Promise<void>;
  setVisitor(visitor: Visitor): void;
  setAttributes(attributes: Record<string, string | number | boolean | null>): void;
  coBrowse(): void;
  reset(): void;
  subscribe(listener: (state: WidgetState) => void): () => void;
}

type ReadyCallback = (api: SiteApi) => void;

declare global {
  interface Window {
    TandemChat?: SiteApi;
    tandemChatReady?: ReadyCallback[] | { push(callback: ReadyCallback): void };
  }
}

/** Runs the site's code later, so that its exceptions reach the console without disturbing the widget. */
export function callSite<Value>(callback: (value: Value) => void, value: Value): void {
  queueMicrotask(() => callback(value));
}

/** Publishes the API and runs the callbacks that the site has queued, or will queue. */
export function publish(api: SiteApi): void {
  const queued = Array.isArray(window.tandemChatReady) ? window.tandemChatReady : [];
  window.TandemChat = api;
  window.tandemChatReady = { push: (callback: ReadyCallback) => callSite(callback, api) };
  for (const callback of queued) callSite(callback, api);
}

/** Returns the visitor's details with the site's changes. An empty value removes a detail. */
export function withDetails(current: Visitor, changes: Visitor, topics: string[]): Visitor {
  for (const [name, value] of Object.entries(changes)) {
    if (!["name", "email", "topic"].includes(name) || (value != null && typeof value !== "string")) {
      throw new TypeError(`Tandem chat: setVisitor takes the strings name, email and topic. Check "${name}".`);
    }
  }
  if (changes.topic && !topics.includes(changes.topic)) {
    throw new RangeError(`Tandem chat: unknown topic "${changes.topic}". The topics are ${topics.join(", ")}.`);
  }
  const { name, email, topic } = { ...current, ...changes };
  // The server would refuse the whole session for these, and the visitor may have no field to correct them in.
  if (name && name.length > maxNameLength) {
    throw new RangeError(`Tandem chat: a name has at most ${maxNameLength} characters.`);
  }
  if (email && (email.length > maxEmailLength || !emailPattern.test(email))) {
    throw new RangeError(`Tandem chat: "${email}" is not an email address.`);
  }
  return { name: name || undefined, email: email || undefined, topic: topic || undefined };
}

/** Returns the attributes with the site's changes. Null removes an attribute. */
export function withAttributes(current: Record<string, string>, changes: object): Record<string, string> {
  const attributes = new Map(Object.entries(current));
  for (const [name, value] of Object.entries(changes)) {
    if (value == null) attributes.delete(name);
    else if (["string", "number", "boolean"].includes(typeof value)) attributes.set(name, String(value));
    else throw new TypeError(`Tandem chat: the attribute "${name}" must be a string, a number or a boolean.`);
    if (!name || name.length > maxAttributeNameLength || String(value).length > maxAttributeLength) {
      const limits = `a name of 1 to ${maxAttributeNameLength} characters and a value of at most ${maxAttributeLength}`;
      throw new RangeError(`Tandem chat: the attribute "${name}" needs ${limits}.`);
    }
  }
  if (attributes.size > maxAttributes) throw new RangeError(`Tandem chat: at most ${maxAttributes} attributes.`);
  return Object.fromEntries(attributes);
}
