import moreIcon from "icons/three-dots.svg";
import { useStore } from "../../../../shared/state";
import { Button, commands, Menu, MenuGroup, MenuItem } from "../../../../shared/ui";
import { t } from "../texts";

const groups = ["handle", "organize", "help"] as const;

/** The commands of the open conversation that have no button of their own. */
export function MoreMenu() {
  const listed = useStore(commands).filter(({ menu }) => menu);
  return (
    <Menu
      label={t("moreActions")}
      trigger={(attributes) => (
        <Button
          variant="ghost"
          className="conversation-more"
          icon={moreIcon}
          disabled={listed.length === 0}
          {...attributes}
        >
          {t("more")}
        </Button>
      )}
    >
      {groups
        .filter((group) => listed.some(({ menu }) => menu === group))
        .map((group) => (
          <MenuGroup key={group}>
            {listed
              .filter(({ menu }) => menu === group)
              .sort((a, b) => (b.priority ?? 0) - (a.priority ?? 0))
              .map(({ id, label, menuLabel = label, icon, shortcut, run }) => (
                <MenuItem key={id} icon={icon} shortcut={shortcut} onSelect={run}>
                  {menuLabel}
                </MenuItem>
              ))}
          </MenuGroup>
        ))}
    </Menu>
  );
}
