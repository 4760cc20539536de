import { askForAttention, toastError } from "../../../../shared/ui";
import { type Presence, presenceOf } from "../model/presence";
import { useAgent, useDesktop } from "../state/context";

/** Returns the two ways to change presence. Only an available agent can be on queue, so each can change the other. */
export function usePresence(): { choose: (presence: Presence) => void; setOnQueue: (onQueue: boolean) => void } {
  const desktop = useDesktop();
  const { agent } = useAgent();
  const set = (presence: Presence, onQueue: boolean) => desktop.agent.setPresence(presence, onQueue).catch(toastError);
  return {
    choose: (presence) => set(presence, presence === "available" && !!agent?.onQueue),
    setOnQueue: (onQueue) => {
      if (onQueue) askForAttention();
      set(onQueue || !agent ? "available" : presenceOf(agent), onQueue);
    },
  };
}
