import linkIcon from "icons/link-45deg.svg";
import { useState } from "react";
import { RecordDialog } from "../../../../shared/history";
import { Icon } from "../../../../shared/ui";
import { t } from "../texts";

/** A link to a customer's conversation. It opens the transcript with the reader's own rights. */
export function ConversationLink({ id }: { id: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="message-file team-link" onClick={() => setOpen(true)}>
        <Icon icon={linkIcon} size={20} />
        <span className="truncate">{t("linked")}</span>
        <small className="truncate">{t("linkedHint")}</small>
      </button>
      {isOpen && <RecordDialog id={id} onClose={() => setOpen(false)} />}
    </>
  );
}
