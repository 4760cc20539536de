import type { Conversation } from "../api/generated";
import { textFields } from "../text";

/** Returns the channel of a conversation on a channel account. Other conversations may use `account` for an account number. */
export function accountChannel(conversation: Pick<Conversation, "attributes"> | undefined): string | undefined {
  const attributes = textFields(conversation?.attributes);
  const hasAccount = attributes.has("to") && /^[a-z-]+\/[^/]+$/.test(attributes.get("account") ?? "");
  return hasAccount ? attributes.get("channel") : undefined;
}
