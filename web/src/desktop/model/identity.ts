import { t } from "../texts";
import { type ConversationData, nameOf, textFields } from "./conversationData";

/** Returns the customer's name, if the record or the visitor gives one. */
export function personName({ customer, conversation }: ConversationData): string | undefined {
  return customer?.name || textFields(conversation?.attributes).get("visitorName") || undefined;
}

/** Returns the best short title for a conversation. */
export function titleOf(data: ConversationData): string {
  if (!data.conversation) return t("conversation");
  const [contact] = textFields(data.conversation.customer).values();
  const known = data.subject || personName(data) || contact || data.conversation.callback?.number;
  return known || t(isFromWeb(data) ? "anonymousVisitor" : "unknownCustomer");
}

export function topicOf({ conversation }: ConversationData): string | undefined {
  const attributes = textFields(conversation?.attributes);
  return attributes.get("topic") ?? attributes.get("subject");
}

export function queueNameOf({ conversation, names }: ConversationData): string | undefined {
  return conversation && nameOf(names, "queues", conversation.queue);
}

/** Returns the address that a visitor typed into the widget. Nothing has checked that it is theirs. */
export function unverifiedEmail(data: ConversationData): string | undefined {
  return isFromWeb(data) ? textFields(data.conversation?.customer).get("email") : undefined;
}

function isFromWeb({ conversation }: ConversationData): boolean {
  return textFields(conversation?.attributes).get("channel") === "web";
}

/** Turns a field name such as `orderNumber` or `cart_value` into a label. */
export function labelOf(name: string): string {
  const words = name
    .replace(/([a-z\d])([A-Z])/g, "$1 $2")
    .replace(/[_.-]+/g, " ")
    .toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Returns the searches for what an agent typed. Digits can be a phone number or a customer number. */
export function customerQueries(typed: string): { email?: string; phone?: string; externalId?: string }[] {
  const text = typed.trim();
  if (/^\S+@\S+$/.test(text)) return [{ email: text }];
  const digits = text.replace(/[\s()./-]/g, "");
  return /^\+[1-9]\d{6,14}$/.test(digits) ? [{ phone: digits }, { externalId: text }] : [{ externalId: text }];
}
