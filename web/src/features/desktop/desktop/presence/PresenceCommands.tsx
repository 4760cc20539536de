import presenceIcon from "icons/circle.svg";
import queueIcon from "icons/headset.svg";
import soundIcon from "icons/volume-up.svg";
import { useStore } from "../../../../shared/state";
import { useCommands, useIsPaletteOpen } from "../../../../shared/ui";
import { presences, takesOffers } from "../model/presence";
import { shortcuts } from "../shortcuts";
import { useAgent, useDesktop } from "../state/context";
import { t } from "../texts";
import { useAwayReasons } from "./useAwayReasons";
import { usePresence } from "./usePresence";

export function PresenceCommands() {
  const { agent } = useAgent();
  const { alerts } = useDesktop();
  const isMuted = useStore(alerts.isMuted);
  const { choose, chooseReason, setOnQueue } = usePresence();
  const reasons = useAwayReasons(useIsPaletteOpen());
  const isOnQueue = !!agent && takesOffers(agent);
  const group = t("presence");
  useCommands([
    {
      id: "desktop.queue",
      label: t(isOnQueue ? "goOffQueue" : "goOnQueue"),
      group,
      icon: queueIcon,
      shortcut: shortcuts.queue,
      run: () => setOnQueue(!isOnQueue),
    },
    ...presences.map((presence) => ({
      id: `desktop.presence.${presence}`,
      label: t("setPresence", { presence: t(`presence.${presence}`) }),
      group,
      icon: presenceIcon,
      run: () => choose(presence),
    })),
    ...reasons.map(({ id, name, presence }) => ({
      id: `desktop.awayReason.${id}`,
      label: t("setPresence", { presence: name }),
      keywords: presence,
      group,
      icon: presenceIcon,
      run: () => chooseReason(id),
    })),
    {
      id: "desktop.sounds",
      label: t(isMuted ? "soundsOn" : "soundsOff"),
      group,
      icon: soundIcon,
      run: () => alerts.setMuted(!isMuted),
    },
  ]);
  return null;
}
