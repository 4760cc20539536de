import addIcon from "icons/plus.svg";
import labelIcon from "icons/tag.svg";
import { useState } from "react";
import { hasStatus, isDegraded, useSession } from "../api";
import { useStore } from "../state";
import { Button, IconButton, useCommands } from "../ui";
import { LabelChips } from "./LabelChips";
import { LabelDialog } from "./LabelDialog";
import { t } from "./texts";
import { useLabels } from "./useLabels";

interface ConversationLabelsProps {
  conversation: { id: string; division: string };
  /** False for a user who may only read the conversation. */
  isEditable: boolean;
}

/** A line with a conversation's labels, which takes no room without any, and the command that edits them. */
export function ConversationLabels(props: ConversationLabelsProps) {
  return <LabelLine key={props.conversation.id} {...props} />;
}

function LabelLine({ conversation, isEditable }: ConversationLabelsProps) {
  const { labels, error, reload, toggle } = useLabels(conversation.id);
  const [isOpen, setOpen] = useState(false);
  const mayEdit = useSession().permissions.includes("labels.apply") && isEditable && !!labels;
  // The shell already reports an outage of the database.
  const hasFailed = !useStore(isDegraded) && !labels && error !== undefined && !hasStatus(error, 403, 404);
  const open = () => setOpen(true);
  const command = { id: "labels.edit", label: t("edit"), group: t("conversation"), icon: labelIcon, run: open };
  useCommands(mayEdit ? [{ ...command, menu: "organize", menuLabel: t("labels"), keywords: "add tag" }] : []);
  return (
    <>
      {labels && labels.length > 0 && (
        <div className="label-line">
          <LabelChips labels={labels} onRemove={mayEdit ? toggle : undefined} />
          {mayEdit && <IconButton icon={addIcon} size="small" label={t("edit")} onClick={open} />}
        </div>
      )}
      {hasFailed && (
        <div className="label-line muted">
          {t("failed")}
          <Button variant="ghost" size="small" onClick={reload}>
            {t("retry")}
          </Button>
        </div>
      )}
      {isOpen && labels && (
        <LabelDialog
          division={conversation.division}
          chosen={labels}
          onToggle={toggle}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
