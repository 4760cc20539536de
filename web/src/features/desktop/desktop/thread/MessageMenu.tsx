import moreIcon from "icons/three-dots.svg";
import { useState } from "react";
import { useSession } from "../../../../shared/api";
import { IconButton, Menu, MenuItem } from "../../../../shared/ui";
import { messageActions } from "../slots";
import { t } from "../texts";
import type { MessageAction, MessageTarget } from "./messageAction";

export function MessageMenu(target: MessageTarget) {
  const { permissions } = useSession();
  const [chosen, setChosen] = useState<MessageAction>();
  const actions = messageActions.filter(({ applies }) => applies(target, permissions));
  const label = t("messageActions");
  return (
    <>
      {actions.length > 0 && (
        <Menu
          label={label}
          trigger={(attributes) => <IconButton size="small" icon={moreIcon} label={label} {...attributes} />}
        >
          {actions.map((action) => (
            <MenuItem
              key={action.label}
              icon={action.icon}
              danger={action.danger}
              onSelect={() => (action.run ? action.run(target) : setChosen(action))}
            >
              {action.label}
            </MenuItem>
          ))}
        </Menu>
      )}
      {chosen?.Dialog && <chosen.Dialog {...target} onClose={() => setChosen(undefined)} />}
    </>
  );
}
