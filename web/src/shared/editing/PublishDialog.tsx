import { type ReactNode, useState } from "react";
import { Banner, Field, FormDialog, Input } from "../ui";
import { t } from "./texts";

const maxListedErrors = 5;

interface PublishDialogProps {
  /** The number that the new version will get. */
  version: number;
  /** Says when the version takes effect. */
  description: string;
  size?: "medium" | "large";
  onPublish: (note: string | undefined) => Promise<unknown>;
  onClose: () => void;
  /** Warnings, or the changes since the live version. */
  children?: ReactNode;
}

export function PublishDialog({ version, onPublish, children, ...dialog }: PublishDialogProps) {
  const [note, setNote] = useState("");
  const publish = () => onPublish(note.trim() || undefined);
  return (
    <FormDialog title={t("publishVersion", { version })} submitLabel={t("publish")} onSubmit={publish} {...dialog}>
      {({ "/note": noteError, ...errors }) => (
        <>
          {Object.entries(errors)
            .slice(0, maxListedErrors)
            .map(([pointer, message]) => (
              <Banner key={pointer} tone="danger">
                {message}
              </Banner>
            ))}
          <Field label={t("publishNote")} optional error={noteError}>
            <Input value={note} maxLength={200} onChange={(event) => setNote(event.target.value)} />
          </Field>
          {children}
        </>
      )}
    </FormDialog>
  );
}
