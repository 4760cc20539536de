import type { Settings, Visitor } from "./protocol";

/** What the tracking script and its offers need of the widget. They are separate bundles, which load in any order. */
export interface ChatLink {
  /** Whether an accepted offer could start a new conversation now. */
  canChat(): boolean;
  isOpen(): boolean;
  position(): Settings["position"];
  /** Opens the panel for an offer. `visit` is the offer's token. */
  openOffer(visit: string, details: Visitor): void;
}

/** Dispatched on the window once `chatLink` knows the state of the chat. */
export const chatReadyEvent = "tandem-chat-ready";
/** Dispatched on the window when the panel opens. */
export const chatOpenEvent = "tandem-chat-open";

const key = Symbol.for("tandem-chat-link");

export function chatLink(): ChatLink | undefined {
  return Reflect.get(window, key);
}

export function publishChatLink(link: ChatLink): void {
  Reflect.set(window, key, link);
  window.dispatchEvent(new Event(chatReadyEvent));
}
