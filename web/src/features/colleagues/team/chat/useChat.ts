import { api, type Loaded, useLoad } from "../../../../shared/api";
import type { TeamChat } from "../../../../shared/api/generated";
import { useChats } from "../state/context";

/** Returns a chat from the list. One that is too old for the list is read again whenever the list changes. */
export function useChat(id: string): Loaded<TeamChat | undefined> {
  const chats = useChats();
  const listed = chats.data?.find((chat) => chat.id === id);
  const isUnlisted = !!chats.data && !listed;
  const single = useLoad(
    async (signal) => (isUnlisted ? api.get("/team-chats/{id}", { path: { id }, signal }) : undefined),
    [id, isUnlisted && chats.data],
    { keepPrevious: true },
  );
  return isUnlisted ? single : { ...chats, data: listed };
}
