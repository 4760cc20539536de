import { type ReactNode, Suspense, useEffect, useState } from "react";
import { useSession } from "../../../shared/api";
import type { TeamChat } from "../../../shared/api/generated";
import { navigate, usePath } from "../../../shared/router";
import { useStore } from "../../../shared/state";
import { notify, toast, useSignOutWarning } from "../../../shared/ui";
import { summaryOf, titleOf } from "./describe";
import { FloatingMeeting } from "./lazy";
import { IncomingCall } from "./meeting/IncomingCall";
import { chatPath } from "./paths";
import { TeamContext, useChats, useTeam } from "./state/context";
import { Team } from "./state/Team";
import { t } from "./texts";

/** Holds team chat on every page, so that messages and video calls reach the user anywhere. */
export function TeamProvider({ children }: { children: ReactNode }) {
  const { user } = useSession();
  const [team] = useState(() => new Team(user.id, announce));
  useEffect(() => team.start(), [team]);
  useSignOutWarning(() => team.chatsWithUnsent().map((chat) => titleOf(chat, team.me)));
  return (
    <TeamContext.Provider value={team}>
      {children}
      <Calls />
    </TeamContext.Provider>
  );
}

function Calls() {
  const team = useTeam();
  const meeting = useStore(team.meeting);
  const [ringingId] = useStore(team.ringing);
  const ringing = useChats().data?.find(({ id }) => id === ringingId);
  const path = usePath();
  return (
    <>
      {ringing && <IncomingCall key={ringing.id} chat={ringing} />}
      <Suspense>{meeting && path !== chatPath(meeting.chat) && <FloatingMeeting meeting={meeting} />}</Suspense>
    </>
  );
}

function announce({ id, name, lastMessage }: TeamChat, team: Team): void {
  if (lastMessage?.kind !== "text") return;
  const author = name ? `${lastMessage.authorName} · ${name}` : lastMessage.authorName;
  const text = summaryOf(lastMessage);
  notify(`team/${id}`, author, text, () => navigate(chatPath(id)));
  if (![...team.threads].some(({ chat }) => chat === id)) toast(t("byAuthor", { author, text }), "accent");
}
