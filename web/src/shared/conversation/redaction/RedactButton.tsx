import eraserIcon from "icons/eraser.svg";
import { useState } from "react";
import { useSession } from "../../api";
import { Icon, IconButton } from "../../ui";
import { RedactDialog } from "./RedactDialog";
import { canRedact, type RedactionTarget } from "./target";
import { t } from "./texts";

/** The applications' copies, such as notes and summaries, change a moment after the transcript. */
const copiesMs = 2000;

export const redactLabel = t("action");

/** For transcripts without a menu for each message. It is absent if the user may not redact. */
export function RedactButton({ onDone, ...target }: RedactionTarget & { onDone: () => void }) {
  const { permissions } = useSession();
  const [isOpen, setOpen] = useState(false);
  const reload = () => {
    onDone();
    setTimeout(onDone, copiesMs);
  };
  return (
    <>
      {canRedact(target, permissions) && (
        <IconButton size="small" icon={eraserIcon} label={redactLabel} onClick={() => setOpen(true)} />
      )}
      {isOpen && <RedactDialog {...target} onDone={reload} onClose={() => setOpen(false)} />}
    </>
  );
}

export function RedactedFile() {
  return (
    <p className="redaction-file muted">
      <Icon icon={eraserIcon} /> {t("file")}
    </p>
  );
}
