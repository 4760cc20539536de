import type { Choice, Message, StoredFile } from "../protocol";

/** A message that the visitor has written and that the thread does not yet confirm. */
export interface Outgoing {
  clientId: string;
  text: string;
  files: StoredFile[];
  choice?: Choice;
  /** Milliseconds since 1970; rises strictly, so it also orders the outbox. */
  time: number;
  /** The id of a message that is known to precede this one. */
  after?: string;
  /** The message's id, once the server has acknowledged it. */
  id?: string;
  /** The server's reason for a definite refusal. */
  failure?: string;
}

export function inOrder(entries: Outgoing[]): Outgoing[] {
  return [...entries].sort((first, second) => first.time - second.time || (first.clientId < second.clientId ? -1 : 1));
}

/** Returns the entry to append to the outbox. */
export function newEntry(
  content: Pick<Outgoing, "clientId" | "text" | "files" | "choice">,
  outbox: Outgoing[],
  thread: Message[],
  now: number,
): Outgoing {
  const acknowledged = outbox.filter((entry) => entry.id).pop();
  const time = Math.max(now, ...outbox.map((entry) => entry.time + 1));
  return { ...content, time, after: acknowledged?.id ?? thread[thread.length - 1]?.id };
}

/** Returns the only entry that may be sent now: the oldest without a definite response. */
export function nextToSend(outbox: Outgoing[]): Outgoing | undefined {
  return outbox.find((entry) => !entry.id && !entry.failure);
}

/** Returns the entries that change when the server acknowledges `clientId` as message `id`. */
export function acknowledge(outbox: Outgoing[], clientId: string, id: string): Outgoing[] {
  const entry = outbox.find((candidate) => candidate.clientId === clientId);
  if (!entry) return [];
  const next = nextToSend(outbox.slice(outbox.indexOf(entry) + 1));
  return next
    ? [
        { ...next, after: id },
        { ...entry, id },
      ]
    : [{ ...entry, id }];
}

function hasSameContent(entry: Outgoing, message: Message): boolean {
  return (
    message.from === "customer" &&
    message.text === entry.text &&
    message.attachments.map((attachment) => attachment.file).join() === entry.files.map((file) => file.id).join()
  );
}

/**
 * Returns the entries to show below the thread.
 *
 * A message can reach the thread before its acknowledgement, or the acknowledgement can be lost. Such an entry is
 * recognised by its content and position. It is only hidden: it stays in the outbox until the server confirms it.
 */
export function notInThread(outbox: Outgoing[], thread: Message[]): Outgoing[] {
  const positionOf = (id: string): number => thread.findIndex((message) => message.id === id);
  let previous = -1;
  return outbox.filter((entry) => {
    if (entry.failure) return true;
    const predecessor = entry.after ? positionOf(entry.after) : -1;
    const start = entry.after && predecessor < 0 ? thread.length : Math.max(previous, predecessor) + 1;
    const position = entry.id
      ? positionOf(entry.id)
      : thread.findIndex((message, index) => index >= start && hasSameContent(entry, message));
    previous = position < 0 ? thread.length : position;
    return position < 0;
  });
}
