import type { TeamChat, TeamMessage } from "../../../shared/api/generated";
import { formatList } from "../../../shared/text";
import { t } from "./texts";

/** Returns the other member in a chat of two. */
export function partnerOf(chat: TeamChat, me: string) {
  return chat.name ? undefined : chat.members.find(({ id }) => id !== me);
}

export function titleOf(chat: TeamChat, me: string): string {
  return chat.name ?? partnerOf(chat, me)?.name ?? t("formerColleague");
}

/** Returns a message or an event in one line, for lists and notifications. */
export function summaryOf({ kind, authorName, text, files }: TeamMessage): string {
  if (kind !== "text") return t(`event.${kind}`, { author: authorName, text });
  return text.trim().slice(0, 140) || formatList(files.map(({ name }) => name)) || t("linked");
}
