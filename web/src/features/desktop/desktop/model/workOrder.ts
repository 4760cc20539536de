import { isWritten } from "./conversationData";
import type { Work } from "./work";

/** Returns the time of the customer's first message that no agent has answered, while it is this agent's to answer. */
export function waitingSince({ segment, data }: Work): number | undefined {
  if (!segment || segment.role === "consult" || !isWritten(data.conversation?.mediaType ?? "")) return undefined;
  const messages = data.transcript?.messages ?? [];
  const replies = messages.filter(({ from, delivery }) => from === "agent" && delivery?.state !== "failed");
  const answered = replies.at(-1)?.number ?? 0;
  const first = messages.find(({ from, number }) => from === "customer" && number > answered);
  return first && Date.parse(first.time);
}

/** Returns the seconds after which a customer of this medium has waited long. */
export function patienceOf({ data }: Work): number {
  const { mediaType } = data.conversation ?? {};
  return mediaType === "chat" ? 60 : mediaType === "email" ? 4 * 3600 : 600;
}

function rankOf(work: Work): number {
  const { state, segment, data } = work;
  const mediaType = data.conversation?.mediaType ?? "";
  if (!segment) return state === "wrapUp" ? 3 : 6;
  if (!isWritten(mediaType) && mediaType !== "workitem") return 0;
  if (waitingSince(work) === undefined) return state === "consulted" ? 1 : mediaType === "chat" ? 4 : 5;
  return mediaType === "chat" ? 1 : 2;
}

/**
 * Puts calls first, then waiting chats, other waiting customers, wrap-ups, answered work and finished work. Among
 * equals the longest wait comes first, and then the order of arrival.
 */
export function byUrgency(work: readonly Work[]): Work[] {
  return work
    .map((each) => ({ each, rank: rankOf(each), since: waitingSince(each) ?? 0 }))
    .sort((a, b) => a.rank - b.rank || a.since - b.since)
    .map(({ each }) => each);
}
