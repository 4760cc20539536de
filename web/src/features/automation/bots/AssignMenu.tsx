import chevronIcon from "icons/chevron-down.svg";
import { Button, Icon, Menu, MenuGroup, MenuItem } from "../../../shared/ui";
import { type Draft, intentsOf, type Target, titleOf } from "./model";
import { t } from "./texts";

interface AssignMenuProps {
  bot: Draft;
  label: string;
  variant?: "ghost";
  disabled?: boolean;
  onAssign: (target: Target, title: string) => void;
}

/** Chooses the intent that some sentences are examples of. */
export function AssignMenu({ bot, label, onAssign, ...button }: AssignMenuProps) {
  return (
    <Menu
      label={label}
      trigger={(attributes) => (
        <Button size="small" {...button} {...attributes}>
          {label} <Icon icon={chevronIcon} size={10} />
        </Button>
      )}
    >
      {[...intentsOf(bot).map(titleOf).entries()].map(([position, title]) => (
        <MenuItem key={position} onSelect={() => onAssign(position, title)}>
          {title}
        </MenuItem>
      ))}
      <MenuGroup>
        <MenuItem onSelect={() => onAssign("none", t("noneOfThese"))}>{t("noneOfThese")}</MenuItem>
      </MenuGroup>
    </Menu>
  );
}
