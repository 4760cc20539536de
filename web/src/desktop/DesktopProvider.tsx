import { type ReactNode, useEffect, useState } from "react";
import { useSession } from "../api";
import { NewMessageCommand } from "./channel/NewMessage";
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
