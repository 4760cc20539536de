import type { Message } from "../../../../shared/api/generated";

/** The loaded part of a conversation's messages. The cluster numbers them from 1, without gaps. */
export interface Transcript {
  /** In order of their numbers, each once. */
  messages: readonly Message[];
  /** No message is missing between the oldest loaded one and this number. Newer ones are requested from here. */
  completeThrough: number;
  /** Leads to the messages before the oldest loaded one, if there are any. */
  olderCursor?: string;
}

/** A response of the cluster: the newest message first. */
export interface MessagePage {
  items: readonly Message[];
  nextCursor?: string | null;
}

/**
 * Adds the newest messages. If more are new than a page holds, the transcript restarts from that page and the others
 * become older history, so that the thread never has a hidden gap.
 */
export function withNewest(transcript: Transcript | undefined, page: MessagePage): Transcript {
  const oldest = page.items.at(-1)?.number ?? 1;
  if (transcript && oldest <= transcript.completeThrough + 1) return withMessages(transcript, page.items);
  const kept = transcript?.messages.filter((message) => message.number > oldest) ?? [];
  const start = { messages: kept, completeThrough: oldest - 1, olderCursor: olderCursor(page) };
  return withMessages(start, page.items);
}

/** Adds the page that `cursor` led to, unless the transcript has restarted since it was requested. */
export function withOlder(transcript: Transcript, cursor: string, page: MessagePage): Transcript {
  if (transcript.olderCursor !== cursor) return transcript;
  return { ...withMessages(transcript, page.items), olderCursor: olderCursor(page) };
}

/** Adds messages that may be known already, or be ahead of others that have not arrived yet. */
export function withMessages(transcript: Transcript, added: readonly Message[]): Transcript {
  const byNumber = new Map([...added, ...transcript.messages].map((message) => [message.number, message]));
  if (byNumber.size === transcript.messages.length) return transcript;
  let { completeThrough } = transcript;
  while (byNumber.has(completeThrough + 1)) completeThrough++;
  return { ...transcript, completeThrough, messages: [...byNumber.values()].sort((a, b) => a.number - b.number) };
}

/** Replaces loaded messages with copies that were read later, and so have the current delivery states. */
export function withDeliveries(transcript: Transcript, current: readonly Message[]): Transcript {
  const byNumber = new Map(current.map((message) => [message.number, message]));
  return { ...transcript, messages: transcript.messages.map((message) => byNumber.get(message.number) ?? message) };
}

const progress = ["pending", "sent", "delivered", "read"] as const;

/**
 * Moves a range of messages forward to a delivery state. Returns undefined if they must be read instead: one is
 * missing, or a failure is involved, whose reason and precedence only the cluster knows.
 */
export function withProgress(
  transcript: Transcript,
  first: number,
  last: number,
  reported: unknown,
): Transcript | undefined {
  const rank = (value: unknown) => (progress as readonly unknown[]).indexOf(value);
  const state = progress[rank(reported)];
  const named = transcript.messages.filter(({ number, delivery }) => delivery && number >= first && number <= last);
  const hasFailure = named.some(({ delivery }) => rank(delivery?.state) < 0);
  if (!state || hasFailure || last > transcript.completeThrough) return undefined;
  const behind = named.filter(({ delivery }) => rank(delivery?.state) < rank(state));
  return withDeliveries(
    transcript,
    behind.map((message) => ({ ...message, delivery: { state } })),
  );
}

function olderCursor(page: MessagePage): string | undefined {
  return page.items.at(-1)?.number === 1 ? undefined : (page.nextCursor ?? undefined);
}
