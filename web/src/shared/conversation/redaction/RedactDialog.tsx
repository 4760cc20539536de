import { useState } from "react";
import { api } from "../../api";
import { FieldGroup, FormDialog, toast } from "../../ui";
import type { RedactionTarget } from "./target";
import { t } from "./texts";
import "./RedactDialog.css";

interface RedactDialogProps extends RedactionTarget {
  onDone?: () => void;
  onClose: () => void;
}

/** Confirms the redaction of a note, a message, or one of its files. */
export function RedactDialog({ conversation, message, note, isSpoken, onDone, onClose }: RedactDialogProps) {
  const [file, setFile] = useState<number>();
  const text = (message ?? note)?.text;
  const files = (message?.attachments ?? []).flatMap(({ name, redacted }, index) =>
    redacted ? [] : [{ index, label: t("onlyFile", { name }) }],
  );
  const redact = async () => {
    const record = note ? `note/${note.id}` : isSpoken ? `spoken/${message?.number}` : undefined;
    const body = record ? { record } : { message: message?.number, file };
    await api.post("/conversations/{id}/redactions", { path: { id: conversation }, body });
    toast(t("done"));
    onDone?.();
  };
  return (
    <FormDialog
      title={t(note ? "titleOfNote" : "titleOfMessage")}
      description={t("warning")}
      submitLabel={t("confirm")}
      danger
      onSubmit={redact}
      onClose={onClose}
    >
      {() => (
        <>
          {text && (
            <blockquote className="redaction-quote" dir="auto">
              <span>{text}</span>
            </blockquote>
          )}
          {files.length > 0 && (
            <FieldGroup label={t("part")}>
              {[{ index: undefined, label: t("wholeWithFiles") }, ...files].map(({ index, label }) => (
                <label key={index ?? "whole"} className="redaction-part">
                  <input type="radio" name="part" checked={index === file} onChange={() => setFile(index)} />
                  <span className="truncate">{label}</span>
                </label>
              ))}
            </FieldGroup>
          )}
        </>
      )}
    </FormDialog>
  );
}
