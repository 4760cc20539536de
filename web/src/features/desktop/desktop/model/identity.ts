import { textFields } from "../../../../shared/text";
import { t } from "../texts";
import { type ConversationData, nameOf } from "./conversationData";

/** Returns the customer's name, if the record, the visitor, a flow's authentication or a campaign gives one. */
export function personName({ customer, conversation }: ConversationData): string | undefined {
  const attributes = textFields(conversation?.attributes);
  return customer?.name || attributes.get("visitorName") || attributes.get("customerName") || contactName(attributes);
}

/** Returns the name of a campaign's contact, if its list has the usual columns. */
function contactName(attributes: Map<string, string>): string | undefined {
  if (!attributes.has("campaignAttempt")) return undefined;
  const parts = [attributes.get("firstName"), attributes.get("lastName")];
  return attributes.get("name") || parts.filter(Boolean).join(" ") || undefined;
}

/** Whether a campaign, or a message that was sent by the API, has started the conversation. */
export function isOfCampaign({ conversation }: ConversationData): boolean {
  const attributes = textFields(conversation?.attributes);
  return attributes.has("campaignAttempt") || attributes.has("notification");
}

/** Returns the best short title for a conversation. */
export function titleOf(data: ConversationData): string {
  if (!data.conversation) return t("conversation");
  const [contact] = textFields(data.conversation.customer).values();
  const known = data.item?.name || personName(data) || addressOf(data) || contact || data.conversation.callback?.number;
  return known || t(isFromWeb(data) ? "anonymousVisitor" : "unknownCustomer");
}

/** Returns the customer's address on a channel account: the handle, where the provider's id is only a number. */
export function addressOf({ channel }: ConversationData): string | undefined {
  return channel?.received.find(({ details }) => details.handle)?.details.handle ?? channel?.address;
}

/** Returns the address to show beside a name, unless it is only a provider's numeric id. */
export function addressBesideName(data: ConversationData): string | undefined {
  const address = personName(data) && addressOf(data);
  return address && !/^\d{9,}$/.test(address) ? address : undefined;
}

export function topicOf({ conversation, worktype }: ConversationData): string | undefined {
  const attributes = textFields(conversation?.attributes);
  const topic = [
    attributes.get("topic") ?? attributes.get("subject") ?? attributes.get("campaignName"),
    attributes.get("category"),
  ].filter(Boolean);
  return worktype?.name ?? (topic.join(" · ") || undefined);
}

export function queueNameOf({ conversation, names }: ConversationData): string | undefined {
  return conversation && nameOf(names, "queues", conversation.queue);
}

/** Returns the address that a visitor typed into the widget. Nothing has checked that it is theirs. */
export function unverifiedEmail(data: ConversationData): string | undefined {
  return data.conversation?.customerUnverified ? textFields(data.conversation.customer).get("email") : undefined;
}

/** Says how the person is known to be the customer, where that is forgeable or a proof of Tandem's own. */
export function describeBasis({ conversation }: ConversationData): string | undefined {
  const basis = conversation?.customerBasis;
  const isDescribed = basis === "callerNumber" || basis === "senderAddress" || basis === "signIn" || basis === "flow";
  return isDescribed ? t(`basis.${basis}`) : undefined;
}

/** Whether the conversation is a callback for which the customer has left a message. */
export function hasVoicemail({ conversation }: ConversationData): boolean {
  return conversation?.mediaType === "callback" && textFields(conversation.attributes).has("voicemail");
}

export function isFromWeb({ conversation }: ConversationData): boolean {
  return textFields(conversation?.attributes).get("channel") === "web";
}

export function skillNamesOf({ conversation, names }: ConversationData): string[] {
  return conversation?.skills.map((request) => nameOf(names, "skills", textFields(request).get("skill") ?? "")) ?? [];
}
