import type { FoundConversation, Session } from "../../../shared/api/generated";
import { channelOf } from "../../../shared/channels";
import { recordPath } from "../../../shared/history";
import { mediumOf } from "../../../shared/ui";
import { conversationPath } from "../desktop/paths";
import { t } from "./texts";

export const searchPath = "/search";

export const maySearch = ({ permissions }: Session) => permissions.includes("conversations.search");

export const customerOf = ({ customer }: FoundConversation) => customer?.name ?? customer?.address ?? t("anonymous");

export const titleOf = (item: FoundConversation) => [customerOf(item), item.subject].filter(Boolean).join(" · ");

export const appearanceOf = ({ channel, mediaType }: FoundConversation) =>
  channel ? channelOf(channel) : mediumOf(mediaType);

/** The user's own open work opens on the desktop, and everything else for reading. */
export function pathOf({ id, agent, state }: FoundConversation, { user, permissions }: Session): string {
  const isOwn = agent === user.id && state !== "ended" && permissions.includes("desktop.use");
  return isOwn ? conversationPath(id) : recordPath(id);
}
