import originIcon from "icons/chat-left-text.svg";
import { useState } from "react";
import type { WorkItem } from "../api/generated";
import { Button } from "../ui";
import { RecordDialog } from "./RecordDialog";
import { t } from "./texts";

/** Opens the conversation from which a work item was created, if there is one. */
export function OriginButton({ item: { conversation } }: { item: WorkItem }) {
  const [isOpen, setOpen] = useState(false);
  if (!conversation) return null;
  return (
    <div>
      <Button icon={originIcon} onClick={() => setOpen(true)}>
        {t("readOrigin")}
      </Button>
      {isOpen && <RecordDialog id={conversation} onClose={() => setOpen(false)} />}
    </div>
  );
}
