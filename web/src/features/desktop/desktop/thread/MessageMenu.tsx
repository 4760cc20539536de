import moreIcon from "icons/three-dots.svg";
import { type KeyboardEvent, useState } from "react";
import { useSession } from "../../../../shared/api";
import { IconButton, Menu, MenuItem } from "../../../../shared/ui";
import { messageActions } from "../slots";
import { t } from "../texts";
import type { MessageAction, MessageTarget } from "./messageAction";

/** Only the newest message and note are tab stops. The arrow keys reach the menus of the others. */
function moveByArrow({ key, currentTarget }: KeyboardEvent<HTMLElement>): boolean {
  const buttons = [...(currentTarget.closest("[role=log]")?.querySelectorAll<HTMLElement>(".message-menu") ?? [])];
  const step = key === "ArrowUp" ? -1 : key === "ArrowDown" ? 1 : 0;
  if (step) buttons[buttons.indexOf(currentTarget) + step]?.focus();
  return step !== 0;
}

export function MessageMenu(target: MessageTarget) {
  const { permissions } = useSession();
  const [chosen, setChosen] = useState<MessageAction>();
  const actions = messageActions.filter(({ applies }) => applies(target, permissions));
  const { data, message, note } = target;
  const lastMessage = data.spoken?.at(-1) ?? data.transcript?.messages.filter(({ text }) => text).at(-1);
  const isTabStop = note ? note === data.notes?.at(-1) : message === lastMessage || !message?.text;
  const label = t("messageActions");
  return (
    <>
      {actions.length > 0 && (
        <Menu
          label={label}
          trigger={(attributes) => (
            <IconButton
              size="small"
              icon={moreIcon}
              label={label}
              className="message-menu"
              tabIndex={isTabStop ? 0 : -1}
              onKeyDown={(event) => moveByArrow(event) && event.preventDefault()}
              {...attributes}
            />
          )}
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
