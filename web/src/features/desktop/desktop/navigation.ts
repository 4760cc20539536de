import { flushSync } from "react-dom";
import { randomId } from "../../../shared/api";
import { currentPath, navigate } from "../../../shared/router";
import { toast } from "../../../shared/ui";
import { isInField, isTyping, withholdFocus } from "./focus";
import { byUrgency } from "./model/workOrder";
import { conversationPath, desktopPath } from "./paths";
import type { Desktop } from "./state/Desktop";
import { t } from "./texts";

/** How long an opening waits, after the response, for the conversation to list the agent. */
const arrivalWaitMs = 5000;
const typingPollMs = 250;

/**
 * Leaves the present composer at once for the work that `request` brings, and throws if that fails. Text that the agent
 * types meanwhile becomes the work's draft. `request` resolves to the conversation's id; give `id` if it is known.
 */
export async function openRequested(
  desktop: Desktop,
  title: string,
  request: Promise<string>,
  id = `opening-${randomId()}`,
): Promise<void> {
  desktop.openings.begin(id, title);
  navigate(conversationPath(id));
  try {
    finishOpening(desktop, id, await request);
  } catch (error) {
    desktop.openings.update(id, { hasFailed: true });
    throw error;
  }
}

async function finishOpening(desktop: Desktop, id: string, conversation: string): Promise<void> {
  await desktop.work.until(() => !!desktop.find(conversation)?.segment, arrivalWaitMs);
  const work = desktop.find(conversation);
  if (!work) return desktop.openings.update(id, { hasFailed: true });
  flushSync(() => {
    desktop.openings.finish(id, work);
    if (currentPath() === conversationPath(id)) navigate(conversationPath(conversation), { replace: true });
  });
}

/**
 * Shows a conversation at a moment that the agent did not choose: at a pause in typing, and without moving the cursor
 * into it.
 */
export function openAtPause(desktop: Desktop, id: string): void {
  const path = conversationPath(id);
  if (currentPath() === path) return;
  if (isTyping()) {
    setTimeout(() => desktop.find(id) && openAtPause(desktop, id), typingPollMs);
    return;
  }
  if (isInField()) withholdFocus(path);
  navigate(path);
}

/** Closes a finished conversation after saving its notes. Other unsent input keeps it open until the agent decides. */
export async function closeAndMoveOn(desktop: Desktop, id: string): Promise<void> {
  const before = desktop.find(id);
  if (before && desktop.unsent.saveNotes(before)) await desktop.outbox.settled(id, "note");
  const work = desktop.find(id);
  // The customer may have written again during the wait.
  if (!work || (work.segment && !before?.segment)) return;
  if (desktop.unsent.isSendingNote(id)) toast(t("noteUnsent"), "warning");
  else if (!desktop.unsent.exists(work)) discardAndMoveOn(desktop, id);
  else if (currentPath() === conversationPath(id)) desktop.closing.set(id);
}

/** Closes a conversation and, if it is on screen, moves on. */
export function discardAndMoveOn(desktop: Desktop, id: string): void {
  moveOn(desktop, id);
  desktop.close(id);
}

/** Replaces a conversation that is on screen with the work that needs the agent most. */
export function moveOn(desktop: Desktop, id: string): void {
  if (currentPath() !== conversationPath(id)) return;
  const others = byUrgency(desktop.work.get()).filter((work) => work.id !== id);
  const next = others.find(({ state, unread }) => state !== "parked" || unread > 0) ?? others[0];
  const path = next ? conversationPath(next.id) : desktopPath;
  if (isTyping()) withholdFocus(path);
  navigate(path, { replace: true });
}
