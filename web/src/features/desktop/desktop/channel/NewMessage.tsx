import writeIcon from "icons/pencil-square.svg";
import { useState } from "react";
import { useSession } from "../../../../shared/api";
import type { Customer } from "../../../../shared/api/generated";
import { Button, IconButton, useCommands } from "../../../../shared/ui";
import { t as desktopText } from "../texts";
import { NewMessageDialog } from "./NewMessageDialog";
import { t } from "./texts";

function useDialog(customer?: Customer) {
  const [isOpen, setOpen] = useState(false);
  return {
    isAllowed: useSession().permissions.includes("channels.use"),
    open: () => setOpen(true),
    dialog: isOpen ? <NewMessageDialog customer={customer} onClose={() => setOpen(false)} /> : null,
  };
}

export function NewMessageCommand() {
  const { isAllowed, open, dialog } = useDialog();
  const command = {
    id: "desktop.newMessage",
    label: t("newMessage"),
    group: desktopText("myWork"),
    icon: writeIcon,
    run: open,
  };
  useCommands(isAllowed ? [command] : []);
  return dialog;
}

/** With a customer, the button has a label and the dialog proposes their addresses. */
export function NewMessageButton({ customer }: { customer?: Customer }) {
  const { isAllowed, open, dialog } = useDialog(customer);
  if (!isAllowed) return null;
  return (
    <>
      {customer ? (
        <Button icon={writeIcon} onClick={open}>
          {t("newMessage")}
        </Button>
      ) : (
        <IconButton icon={writeIcon} label={t("newMessage")} onClick={open} />
      )}
      {dialog}
    </>
  );
}
