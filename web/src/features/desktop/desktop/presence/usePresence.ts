import { api } from "../../../../shared/api";
import { askForAttention, toastError } from "../../../../shared/ui";
import { type Presence, presenceOf } from "../model/presence";
import { useAgent, useDesktop } from "../state/context";

interface PresenceActions {
  choose: (presence: Presence) => void;
  chooseReason: (awayReason: string) => void;
  setOnQueue: (onQueue: boolean) => void;
}

/** Returns the ways to change presence. Only an available agent can be on queue, so each can change the other. */
export function usePresence(): PresenceActions {
  const desktop = useDesktop();
  const { agent } = useAgent();
  const set = (presence: Presence, onQueue: boolean) => desktop.agent.setPresence(presence, onQueue).catch(toastError);
  return {
    choose: (presence) => set(presence, presence === "available" && !!agent?.onQueue),
    chooseReason: (awayReason) =>
      api
        .put("/agents/{id}/away-reason", { path: { id: desktop.me }, body: { awayReason } })
        .then(desktop.agent.reload, toastError),
    setOnQueue: (onQueue) => {
      if (onQueue) askForAttention();
      set(onQueue || !agent ? "available" : presenceOf(agent), onQueue);
    },
  };
}
