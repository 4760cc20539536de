import { useState } from "react";
import { api } from "../../api";
import { FieldGroup, FormDialog, toast } from "../../ui";
import { isRedactedText, type RedactionTarget } from "./target";
import { t } from "./texts";
import "./RedactDialog.css";

interface RedactDialogProps extends RedactionTarget {
  onDone?: () => void;
  onClose: () => void;
}

/** Confirms the redaction of a note, a message, or only its text or one of its files. */
export function RedactDialog({ conversation, message, note, isSpoken, onDone, onClose }: RedactDialogProps) {
  // A number is the position of a file.
  const [part, setPart] = useState<"whole" | "text" | number>("whole");
  const text = (message ?? note)?.text;
  const files = (message?.attachments ?? []).flatMap(({ name, redacted }, index) =>
    redacted ? [] : [{ value: index, label: t("onlyFile", { name }) }],
  );
  const parts = [
    { value: "whole" as const, label: t("wholeWithFiles") },
    ...(text && !isRedactedText(text) ? [{ value: "text" as const, label: t("onlyText") }] : []),
    ...files,
  ];
  const redact = async () => {
    const record = note ? `note/${note.id}` : isSpoken ? `spoken/${message?.number}` : undefined;
    const only = part === "text" ? { only: part } : part === "whole" ? {} : { file: part };
    const body = record ? { record } : { message: message?.number, ...only };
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
              {parts.map(({ value, label }) => (
                <label key={value} className="redaction-part">
                  <input type="radio" name="part" checked={value === part} onChange={() => setPart(value)} />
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
