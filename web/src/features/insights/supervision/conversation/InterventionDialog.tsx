import { type ReactNode, useState } from "react";
import { Field, FormDialog, Input, toast } from "../../../../shared/ui";
import { t } from "../texts";

interface InterventionDialogProps {
  title: string;
  /** The message after success. */
  done: string;
  perform: (reason: string | undefined) => Promise<unknown>;
  onClose: () => void;
  children: (fieldErrors: Readonly<Record<string, string>>) => ReactNode;
}

/** The form of a supervisor's action, with the reason for the audit. */
export function InterventionDialog({ title, done, perform, onClose, children }: InterventionDialogProps) {
  const [reason, setReason] = useState("");
  const submit = () => perform(reason.trim() || undefined).then(() => toast(done));
  return (
    <FormDialog title={title} submitLabel={title} onSubmit={submit} onClose={onClose}>
      {(errors) => (
        <>
          {children(errors)}
          <Field label={t("reason")} hint={t("reasonHint")} error={errors["/reason"]} optional>
            <Input maxLength={200} value={reason} onChange={(event) => setReason(event.target.value)} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}
