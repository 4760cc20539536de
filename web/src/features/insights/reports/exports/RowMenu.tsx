import moreIcon from "icons/three-dots.svg";
import { type ReactNode, useState } from "react";
import { ConfirmDialog, IconButton, Menu, MenuItem } from "../../../../shared/ui";
import { t } from "./texts";

interface RowMenuProps {
  name: string;
  deleteHint: string;
  onDelete: () => Promise<unknown>;
  children: ReactNode;
}

/** The actions of a file or schedule, followed by Delete. */
export function RowMenu({ name, deleteHint, onDelete, children }: RowMenuProps) {
  const [isDeleting, setDeleting] = useState(false);
  const label = t("actionsOf", { name });
  return (
    <>
      <Menu label={label} trigger={(attributes) => <IconButton icon={moreIcon} label={label} {...attributes} />}>
        {children}
        <MenuItem danger onSelect={() => setDeleting(true)}>
          {t("delete")}
        </MenuItem>
      </Menu>
      {isDeleting && (
        <ConfirmDialog
          danger
          title={t("deleteTitle", { name })}
          description={deleteHint}
          confirmLabel={t("delete")}
          onConfirm={onDelete}
          onClose={() => setDeleting(false)}
        />
      )}
    </>
  );
}
