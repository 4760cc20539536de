import { createContext, useContext } from "react";
import { useStore } from "../../../../shared/state";
import type { Draft } from "../model/composing";
import type { ConversationData } from "../model/conversationData";
import type { Desktop } from "./Desktop";
import type { AgentData } from "./LiveAgent";

export const DesktopContext = createContext<Desktop | undefined>(undefined);

export function useDesktop(): Desktop {
  const desktop = useContext(DesktopContext);
  if (!desktop) throw new Error("useDesktop needs the desktop's provider");
  return desktop;
}

export function useAgent(): AgentData {
  return useStore(useDesktop().agent.data);
}

/** Returns what is loaded of a conversation, which at first is nothing but its id. */
export function useConversationData(id: string): ConversationData {
  return useStore(useDesktop().conversations).get(id) ?? { id, names: {} };
}

export function useDraft(conversation: string): [Draft, (change: Partial<Draft>) => void] {
  const { drafts } = useDesktop();
  return [useStore(drafts.of(conversation)), (change) => drafts.update(conversation, change)];
}
