import type { TelephonyPeer } from "../../../../shared/api/generated";
import { Badge, type Tone } from "../../../../shared/ui";
import { t } from "./texts";

const tones: Record<string, Tone> = { online: "success", offline: "danger", notLoaded: "warning" };

/** Whether Asterisk reaches a trunk or a desk phone. */
export function PeerState({ peer }: { peer: Pick<TelephonyPeer, "state" | "isLoaded"> }) {
  const state = peer.isLoaded ? peer.state : "notLoaded";
  return <Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>;
}
