import fileIcon from "icons/file-earmark-spreadsheet.svg";
import type { DragEvent } from "react";
import { chooseFile } from "../../../../shared/editing";
import { Button, EmptyState, Icon } from "../../../../shared/ui";
import { t } from "./texts";

interface FileChoiceProps {
  file: File | undefined;
  hint?: string;
  onChoose: (file: File) => void;
}

/** A place to drop or choose a CSV file, and afterwards its name. */
export function FileChoice({ file, hint = t("chooseHint"), onChoose }: FileChoiceProps) {
  const choose = () => chooseFile(".csv,.tsv,.txt,text/csv").then((chosen) => chosen && onChoose(chosen));
  const drop = (event: DragEvent) => {
    event.preventDefault();
    const [dropped] = event.dataTransfer.files;
    if (dropped) onChoose(dropped);
  };
  if (file)
    return (
      <div className="contacts-file row">
        <Icon icon={fileIcon} />
        <strong className="truncate">{file.name}</strong>
        <Button size="small" onClick={choose}>
          {t("chooseAnother")}
        </Button>
      </div>
    );
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the button does the same as a drop.
    <div className="contacts-drop" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <EmptyState
        icon={fileIcon}
        title={t("drop")}
        description={hint}
        action={
          <Button variant="primary" onClick={choose}>
            {t("choose")}
          </Button>
        }
      />
    </div>
  );
}
