import { type ReactNode, useEffect, useState } from "react";
import { useSession } from "../../../shared/api";
import { useSignOutWarning } from "../../../shared/ui";
import { NewMessageCommand } from "./channel/NewMessage";
import { watchTyping } from "./focus";
import { titleOf } from "./model/identity";
import { OfferStack } from "./offers/OfferStack";
import { PresenceCommands } from "./presence/PresenceCommands";
import { Signals } from "./Signals";
import { ScreenRecording } from "./screens/ScreenRecording";
import { DesktopContext } from "./state/context";
import { Desktop } from "./state/Desktop";

/** Holds the desktop's state on every page, so that offers arrive and replies are sent wherever the agent is. */
export function DesktopProvider({ children }: { children: ReactNode }) {
  const { user } = useSession();
  const [desktop] = useState(() => new Desktop(user.id));
  useEffect(() => desktop.start(), [desktop]);
  useEffect(watchTyping, []);
  useSignOutWarning(() => [
    ...desktop.work.get().flatMap((work) => (desktop.unsent.exists(work) ? [titleOf(work.data)] : [])),
    ...[...desktop.openings.all.get().values()].flatMap(({ title, text }) => (text ? [title] : [])),
  ]);
  useSignOutWarning(
    () => desktop.work.get().flatMap(({ segment, data }) => (segment ? [titleOf(data)] : [])),
    "assigned",
  );
  return (
    <DesktopContext.Provider value={desktop}>
      <OfferStack />
      <ScreenRecording />
      {children}
      <PresenceCommands />
      <NewMessageCommand />
      <Signals />
    </DesktopContext.Provider>
  );
}
