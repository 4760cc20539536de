import { createContext, type ReactNode, useContext, useEffect, useState } from "react";
import { useSession } from "../api";
import type { PhoneCall } from "../api/generated";
import { useStore } from "../state";
import { Softphone } from "./Softphone";

const SoftphoneContext = createContext<Softphone | undefined>(undefined);

/** Holds the user's phone on every page. */
export function PhoneProvider({ children }: { children: ReactNode }) {
  const { user, permissions } = useSession();
  const [softphone] = useState(() => new Softphone(user.id));
  const isAllowed = permissions.includes("phone.use");
  useEffect(() => (isAllowed ? softphone.start() : undefined), [softphone, isAllowed]);
  return <SoftphoneContext.Provider value={softphone}>{children}</SoftphoneContext.Provider>;
}

export function useSoftphone(): Softphone {
  const softphone = useContext(SoftphoneContext);
  if (!softphone) throw new Error("useSoftphone needs the phone's provider");
  return softphone;
}

/** Returns the server's view of the phone, the state of this browser's line, and whether any phone can take a call. */
export function usePhone() {
  const { data, line } = useSoftphone();
  const phone = useStore(data);
  const state = useStore(line.state);
  const isLocal = state.status === "on" || (state.status === "connecting" && !state.problem);
  const isRemote = !!phone.connection && (state.status === "elsewhere" || state.status === "off");
  return { ...phone, ...state, hasPhone: isLocal || isRemote || !!phone.deskPhone };
}

/** Returns the user's call in a conversation, while Tandem carries one. */
export function useCall(conversation: string): PhoneCall | undefined {
  return useStore(useSoftphone().data).calls.find((call) => call.conversation === conversation);
}
