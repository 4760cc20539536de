import queueIcon from "icons/headset.svg";
import mutedIcon from "icons/volume-mute.svg";
import soundIcon from "icons/volume-up.svg";
import { RailButton } from "../../../../shared/shell";
import { useStore } from "../../../../shared/state";
import { Icon, Menu, MenuGroup, MenuItem, StatusDot } from "../../../../shared/ui";
import { describeStatus, presenceOf, presences, presenceTone, takesOffers } from "../model/presence";
import { shortcuts } from "../shortcuts";
import { useAgent, useDesktop } from "../state/context";
import { t } from "../texts";
import { usePresence } from "./usePresence";

/** The agent's presence, in the rail of every page. */
export function PresenceMenu() {
  const { agent } = useAgent();
  const { alerts } = useDesktop();
  const isMuted = useStore(alerts.isMuted);
  const { choose, setOnQueue } = usePresence();
  if (!agent) return null;
  const status = describeStatus(agent);
  const label = agent.routingStatus === "notResponding" ? t("missed") : status.label;
  const current = presenceOf(agent);
  return (
    <Menu
      label={t("presence")}
      side="right"
      trigger={(attributes) => (
        <RailButton label={label} aria-label={t("presenceIs", { status: label })} {...attributes}>
          <span className="shell-rail-status" data-tone={status.tone}>
            <Icon icon={queueIcon} />
            <StatusDot tone={status.tone} />
          </span>
        </RailButton>
      )}
    >
      <MenuGroup>
        <MenuItem icon={queueIcon} shortcut={shortcuts.queue} onSelect={() => setOnQueue(!takesOffers(agent))}>
          {t(takesOffers(agent) ? "goOffQueue" : "goOnQueue")}
        </MenuItem>
      </MenuGroup>
      <MenuGroup label={t("presence")}>
        {presences.map((presence) => (
          <MenuItem
            key={presence}
            leading={<StatusDot tone={presenceTone(presence)} />}
            checked={presence === current}
            onSelect={() => choose(presence)}
          >
            {t(`presence.${presence}`)}
          </MenuItem>
        ))}
      </MenuGroup>
      <MenuGroup>
        <MenuItem icon={isMuted ? soundIcon : mutedIcon} onSelect={() => alerts.setMuted(!isMuted)}>
          {t(isMuted ? "soundsOn" : "soundsOff")}
        </MenuItem>
      </MenuGroup>
    </Menu>
  );
}
