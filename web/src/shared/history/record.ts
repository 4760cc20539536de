import type {
  ChatRating,
  Conversation,
  ConversationChannel,
  ConversationNames,
  ConversationSummaries,
  Customer,
  Message,
  Note,
  WorkItem,
  Worktype,
} from "../api/generated";
import { channelOf } from "../channels";
import { labelOf, textFields } from "../text";
import { mediumOf } from "../ui";
import { t } from "./texts";

/** A conversation or work item, as someone who does not work on it reads it. */
export interface RecordData {
  /** The newest that a web visitor gave. */
  rating?: ChatRating;
  conversation: Conversation;
  names: ConversationNames;
  /** Oldest first, including what was said in a call. */
  messages: readonly Message[];
  /** Those of `messages` that are lines of a call. */
  spoken?: readonly Message[];
  hasOlder: boolean;
  notes: readonly Note[];
  summaries?: ConversationSummaries;
  customer?: Customer;
  channel?: ConversationChannel;
  item?: WorkItem;
  worktype?: Worktype;
}

export function mediumOfConversation({ attributes, mediaType }: Conversation): { label: string; icon: string } {
  const channel = textFields(attributes).get("channel");
  return channel && mediaType !== "workitem" && mediaType !== "callback" ? channelOf(channel) : mediumOf(mediaType);
}

export function subjectOf({ name, attributes }: Conversation): string | undefined {
  const fields = textFields(attributes);
  return name ?? fields.get("subject") ?? fields.get("topic") ?? fields.get("campaignName");
}

/** Returns the customer's name, or else what the person gave. */
export function titleOfRecord({ customer, conversation }: RecordData): string {
  const [contact] = textFields(conversation.customer).values();
  return customer?.name || textFields(conversation.attributes).get("visitorName") || contact || t("customer");
}

/** Returns the names of the agents who took part. Supervisors who listened in are left out. */
export function agentsOf({ segments }: Conversation, names: ConversationNames): string[] {
  const own = segments.filter(({ connectedAt, role }) => connectedAt && role !== "monitor" && role !== "coach");
  return [...new Set(own.map(({ agent }) => textFields(names.agents).get(agent) ?? agent))];
}

export function outcomeOf({ segments, endedAt, endReason }: Conversation, names: ConversationNames): string {
  if (!endedAt) return t("stillOpen");
  const code = segments.flatMap(({ wrapUpCode }) => wrapUpCode ?? []).at(-1);
  return code ? (textFields(names.wrapUpCodes).get(code) ?? labelOf(code)) : labelOf(endReason ?? "ended");
}
