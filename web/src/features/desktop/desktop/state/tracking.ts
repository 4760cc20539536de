import { hasStatus } from "../../../../shared/api";
import type { Slot, Work } from "../model/work";

const maxFinished = 20;

export function changedConversations(before: readonly Slot[], after: readonly Slot[]): Set<string> {
  const missingFrom = (list: readonly Slot[]) => (slot: Slot) =>
    !list.some(({ segment, state }) => segment === slot.segment && state === slot.state);
  const changed = [...before.filter(missingFrom(after)), ...after.filter(missingFrom(before))];
  return new Set(changed.map(({ conversation }) => conversation));
}

/** Returns a conversation that is snoozed or no longer exists, or the oldest finished one if too many have piled up. */
export function findObsolete(
  work: readonly Work[],
  slots: readonly Slot[] | undefined,
  isNeeded: (work: Work) => boolean,
) {
  const idle = work.filter(({ id }) => slots && !slots.some(({ conversation }) => conversation === id));
  const finished = idle.filter((each) => (each.state === "ended" || each.state === "left") && !isNeeded(each));
  const gone = idle.find(({ data, state }) => state === "snoozed" || hasStatus(data.conversationError, 404));
  return gone ?? (finished.length > maxFinished ? finished[0] : undefined);
}
