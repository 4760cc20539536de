import sharesIcon from "icons/people.svg";
import { useState } from "react";
import { useSession } from "../../../../shared/api";
import { SharesDialog } from "../../../../shared/history";
import { useCommands } from "../../../../shared/ui";
import type { Work } from "../model/work";
import { t } from "./texts";

/** The command that lists the open conversation's shares, and withdraws them. */
export function SharesTool({ work }: { work: Work }) {
  const [isOpen, setOpen] = useState(false);
  const command = { id: "desktop.shares", label: t("sharedWith"), group: t("sharing"), icon: sharesIcon };
  useCommands(
    useSession().permissions.includes("conversations.share")
      ? [{ ...command, menu: "help", keywords: "mention withdraw access", run: () => setOpen(true) }]
      : [],
  );
  return isOpen ? <SharesDialog id={work.id} onClose={() => setOpen(false)} /> : null;
}
