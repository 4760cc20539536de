import chevronIcon from "icons/chevron-down.svg";
import { Button, type Command, Icon, Menu, MenuItem } from "../../../../shared/ui";
import { t } from "../texts";

export function ActionMenu({ commands }: { commands: readonly Pick<Command, "id" | "label" | "run">[] }) {
  if (commands.length === 0) return null;
  return (
    <Menu
      label={t("actions")}
      trigger={(attributes) => (
        <Button {...attributes}>
          {t("actions")}
          <Icon icon={chevronIcon} size={10} />
        </Button>
      )}
    >
      {commands.map(({ id, label, run }) => (
        <MenuItem key={id} onSelect={run}>
          {label}
        </MenuItem>
      ))}
    </Menu>
  );
}
