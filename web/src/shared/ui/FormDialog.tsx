import { type ReactNode, useId } from "react";
import { useAction } from "../api";
import { Button } from "./Button";
import { Dialog } from "./Dialog";
import { Form } from "./Form";
import { t } from "./texts";

interface FormDialogProps {
  title: string;
  description?: string;
  size?: "medium" | "large";
  submitLabel: string;
  danger?: boolean;
  disabled?: boolean;
  /** The dialog closes when this succeeds. */
  onSubmit: () => Promise<unknown>;
  onClose: () => void;
  /** Draws the fields, with the errors of the last submission by JSON pointer. */
  children: (errors: Readonly<Record<string, string>>) => ReactNode;
}

/** A dialog around one form. */
export function FormDialog({ submitLabel, danger, disabled, onSubmit, children, ...dialog }: FormDialogProps) {
  const id = useId();
  const submit = useAction(async () => {
    await onSubmit();
    dialog.onClose();
  });
  const footer = (
    <>
      <Button onClick={dialog.onClose}>{t("cancel")}</Button>
      <Button type="submit" form={id} variant={danger ? "danger" : "primary"} busy={submit.busy} disabled={disabled}>
        {submitLabel}
      </Button>
    </>
  );
  return (
    <Dialog footer={footer} {...dialog}>
      <Form id={id} error={submit.error} onSubmit={submit.run}>
        {children(submit.fieldErrors)}
      </Form>
    </Dialog>
  );
}
