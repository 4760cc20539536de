import { createContext, useContext } from "react";
import type { Loaded } from "../../../../shared/api";
import type { TeamChat } from "../../../../shared/api/generated";
import { useStore } from "../../../../shared/state";
import type { Team } from "./Team";

export const TeamContext = createContext<Team | undefined>(undefined);

export function useTeam(): Team {
  const team = useContext(TeamContext);
  if (!team) throw new Error("useTeam needs the team chat's provider");
  return team;
}

export function useChats(): Loaded<TeamChat[]> {
  const { chats, reload } = useTeam();
  const { items, error } = useStore(chats);
  return { data: items, error, loading: !items && !error, reload };
}

export function useUnreadTotal(): number {
  return useChats().data?.reduce((sum, { unread }) => sum + unread, 0) ?? 0;
}
