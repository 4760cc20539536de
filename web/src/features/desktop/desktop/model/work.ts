import type { Agent, Segment } from "../../../../shared/api/generated";
import { type ConversationData, isWritten } from "./conversationData";
import type { TextKind } from "./outgoing";

export type Slot = Agent["inHand"][number];

export type WorkState =
  | "loading"
  | "active"
  | "dialing"
  | "held"
  | "parked"
  | "consulting"
  | "consulted"
  | "wrapUp"
  | "snoozed"
  | "ended"
  | "left";

/** A conversation from one agent's point of view. */
export interface Work {
  id: string;
  data: ConversationData;
  state: WorkState;
  /** The agent's part, while it lasts. */
  segment?: Segment;
  /** The agent's finished part. A customer who writes again during wrap-up makes both exist at once. */
  wrapUp?: WrapUp;
  unread: number;
}

export interface WrapUp {
  segment: Segment;
  /** The agent's capacity stays in use until it is done. */
  isRequired: boolean;
  until?: string;
}

export type WorkAction = "hold" | "resume" | "park" | "unpark" | "consult" | "transfer" | "end" | "leave";

/** The conversation decides the state. The agent's slots can lag behind it, and add only the wrap-up deadline. */
export function describeWork(data: ConversationData, slots: readonly Slot[], me: string): Work {
  const { id, conversation } = data;
  const mine = conversation?.segments.filter((segment) => segment.agent === me && segment.connectedAt) ?? [];
  const segment = conversation?.state === "ended" ? undefined : mine.find(({ state }) => state === "connected");
  const wrapUp = findWrapUp(mine, slots, segment !== undefined || conversation?.state === "snoozed");
  const isArriving = mine.length === 0 && slots.some((slot) => slot.conversation === id);
  const state = !conversation || isArriving ? "loading" : stateOf(conversation, segment, wrapUp);
  return { id, data, state, segment, wrapUp, unread: segment ? countUnread(data, segment, me) : 0 };
}

function findWrapUp(mine: readonly Segment[], slots: readonly Slot[], continues: boolean): WrapUp | undefined {
  for (const segment of mine) {
    const slot = slots.find((each) => each.segment === segment.id && each.state === "wrapUp");
    // A cancelled consult leaves its segment in wrap-up although no code is owed; only a slot settles that.
    const isOwed = segment.state === "wrapUp" && segment.role !== "consult";
    if (isOwed || (slot && !segment.wrapUpCode)) {
      return { segment, isRequired: true, until: slot?.until ?? undefined };
    }
  }
  const last = mine.at(-1);
  return last && !continues && last.role !== "consult" ? { segment: last, isRequired: false } : undefined;
}

function stateOf(
  conversation: NonNullable<ConversationData["conversation"]>,
  segment: Segment | undefined,
  wrapUp: WrapUp | undefined,
): WorkState {
  const { state, consult } = conversation;
  if (!segment) return wrapUp?.isRequired ? "wrapUp" : state === "ended" || state === "snoozed" ? state : "left";
  if (segment.role === "consult") return "consulted";
  if (consult && segment.role === "owner") return "consulting";
  return state === "held" || state === "parked" || state === "dialing" ? state : "active";
}

/** A consulted agent counts only the colleague's messages: the customer's are the owner's to read. */
function countUnread({ transcript, marks, notes = [], seenNotes }: ConversationData, segment: Segment, me: string) {
  const talk = notes.slice(seenNotes).filter((note) => note.kind === "consult" && note.author.id !== me).length;
  if (segment.role === "consult" || !transcript) return talk;
  // Without the database there are no read marks, but an agent has read what came before a reply.
  const read = marks?.agent ?? transcript.messages.filter(({ from }) => from === "agent").at(-1)?.number ?? 0;
  return talk + transcript.messages.filter(({ from, number }) => from === "customer" && number > read).length;
}

/** Whether a colleague is being consulted or has joined. */
export function hasCompany({ data }: Work): boolean {
  return !!data.conversation?.participants?.some(({ role }) => role === "consult" || role === "conference");
}

/** Returns what the cluster lets the agent do now, in the order of the menu. */
export function allowedActions(work: Work): WorkAction[] {
  const { state, segment } = work;
  if (!segment) return [];
  if (segment.role !== "owner") return ["leave"];
  if (hasCompany(work) || state === "dialing") return ["end"];
  if (state === "parked") return ["unpark", "transfer", "end"];
  return state === "held" ? ["resume", "park", "transfer", "end"] : ["hold", "park", "consult", "transfer", "end"];
}

/** Returns the composer's tabs. The first one is the default. */
export function writableKinds({ state, segment, data }: Work): TextKind[] {
  if (!segment) return [];
  if (state === "consulted") return ["consult", "note"];
  const canReply = state !== "parked" && isWritten(data.conversation?.mediaType ?? "");
  const kinds: TextKind[] = canReply ? ["reply", "note"] : ["note"];
  return state === "consulting" ? [...kinds, "consult"] : kinds;
}

export function canLinkCustomer(work: Work): boolean {
  const { conversation } = work.data;
  return servesCustomer(work) && (!conversation?.customerId || conversation.customerUnverified === true);
}

/** Whether the agent may still act for the customer: until the wrap-up ends. */
export function servesCustomer({ data: { conversation }, segment, wrapUp }: Work): boolean {
  const isAssigned = segment !== undefined || wrapUp?.isRequired === true;
  return isAssigned && conversation?.identification !== "forgotten";
}

/** Whether the agent may fill in the script and choose the contact. After a transfer that is the next agent's task. */
export function canUseScript({ data, segment, wrapUp }: Work): boolean {
  const part = data.conversation?.state === "ended" && wrapUp?.isRequired ? wrapUp.segment : segment;
  return part?.role === "owner" || part?.role === "conference";
}
