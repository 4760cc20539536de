import chatIcon from "icons/chat-left-text.svg";
import { useState } from "react";
import { RecordDialog } from "../../../../shared/history";
import { textFields } from "../../../../shared/text";
import { Button } from "../../../../shared/ui";
import type { Work } from "../model/work";
import { t } from "../texts";
import { DetailSection } from "./DetailSection";

/** Opens the ended chat whose mailed replies this conversation's first mail answers. */
export function AnsweredChat({ work: { data } }: { work: Work }) {
  const [isOpen, setOpen] = useState(false);
  const chat = textFields(data.conversation?.attributes).get("answersChat");
  if (!chat || data.conversation?.mediaType !== "email") return null;
  return (
    <DetailSection title={t("answersChat")}>
      <Button icon={chatIcon} onClick={() => setOpen(true)}>
        {t("readChat")}
      </Button>
      {isOpen && <RecordDialog id={chat} onClose={() => setOpen(false)} />}
    </DetailSection>
  );
}
