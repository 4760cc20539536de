import groupIcon from "icons/people-fill.svg";
import type { TeamChat } from "../../../shared/api/generated";
import { type Colleague, describePresence, describeRole, PresenceAvatar, useUsers } from "../../../shared/directory";
import { Avatar } from "../../../shared/ui";
import { partnerOf } from "./describe";
import { useTeam } from "./state/context";

/** Returns a function that finds the directory's entry of the other member in each of these chats. */
export function usePartners(chats: readonly TeamChat[]): (chat: TeamChat) => Colleague | undefined {
  const { me } = useTeam();
  const users = useUsers(chats.flatMap((chat) => partnerOf(chat, me)?.id ?? []));
  return (chat) => users.get(partnerOf(chat, me)?.id ?? "");
}

export function describePartner(partner: Colleague): string {
  const { label } = describePresence(partner.presence ?? "unknown");
  return [label, partner.note, describeRole(partner)].filter(Boolean).join(" · ");
}

export function ChatAvatar({ chat, partner }: { chat: TeamChat; partner?: Colleague }) {
  const { me } = useTeam();
  if (partner) return <PresenceAvatar colleague={partner} />;
  return <Avatar name={partnerOf(chat, me)?.name} icon={chat.name ? groupIcon : undefined} />;
}
