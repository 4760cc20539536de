import type {
  Conversation,
  ConversationChannel,
  ConversationSummaries,
  Customer,
  Guidance,
  Message,
  Note,
  ReadMarks,
  WorkItem,
  Worktype,
} from "../../../../shared/api/generated";
import { textFields } from "../../../../shared/text";
import type { Transcript } from "./transcript";

/** Display names by id. */
export type Names = Partial<Record<"agents" | "queues" | "skills" | "wrapUpCodes", Record<string, string>>>;

/** Everything that the desktop has loaded about one conversation. A part is absent until it has arrived. */
export interface ConversationData {
  id: string;
  conversation?: Conversation;
  conversationError?: unknown;
  names: Names;
  /** Only for a conversation on a channel account. */
  channel?: ConversationChannel;
  channelError?: unknown;
  item?: WorkItem;
  worktype?: Worktype;
  customer?: Customer;
  /** The link is unverified, and the customer belongs to other divisions. */
  isCustomerHidden?: boolean;
  customerError?: unknown;
  transcript?: Transcript;
  transcriptError?: unknown;
  /** What was said in a call with an agent. The transcript has the part before it, with the IVR. */
  spoken?: readonly Message[];
  notes?: readonly Note[];
  notesError?: unknown;
  /** How many of the notes the agent has seen. */
  seenNotes?: number;
  /** The screen pop. The live conversation has the current page of the script. */
  guidance?: Guidance;
  guidanceError?: unknown;
  /** The sessions of bots and the summaries of agents. */
  summaries?: ConversationSummaries;
  marks?: ReadMarks;
  /** The agent's segment, if it is already known that no policy records its screens. */
  unrecordedSegment?: string;
  isCustomerTyping?: boolean;
}

/** Returns the display name, or the id of something that has been deleted since. */
export function nameOf(names: Names, kind: keyof Names, id: string): string {
  return textFields(names[kind]).get(id) ?? id;
}

/** Returns whether customer and agent exchange messages in this medium. */
export function isWritten(mediaType: string): boolean {
  return ["chat", "message", "email", "social"].includes(mediaType);
}
