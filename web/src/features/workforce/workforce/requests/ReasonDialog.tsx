import { useState } from "react";
import { Field, FormDialog, Input } from "../../../../shared/ui";
import { t } from "./texts";

interface ReasonDialogProps {
  title: string;
  description: string;
  submitLabel: string;
  onSubmit: (reason: string | undefined) => Promise<unknown>;
  onClose: () => void;
}

/** Asks why a request is turned down. */
export function ReasonDialog({ onSubmit, ...dialog }: ReasonDialogProps) {
  const [reason, setReason] = useState("");
  return (
    <FormDialog danger onSubmit={() => onSubmit(reason.trim() || undefined)} {...dialog}>
      {(errors) => (
        <Field label={t("reason")} hint={t("reasonHint")} optional error={errors["/reason"]}>
          <Input maxLength={500} autoComplete="off" value={reason} onChange={({ target }) => setReason(target.value)} />
        </Field>
      )}
    </FormDialog>
  );
}
