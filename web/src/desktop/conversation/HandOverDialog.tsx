import { type KeyboardEvent, useEffect, useId, useRef, useState } from "react";
import { api, errorMessage, randomId, useAction } from "../../api";
import { PickedItem } from "../../directory";
import { useCall, useSoftphone } from "../../phone";
import { Banner, Button, Dialog, Field, Form, TextArea, toast } from "../../ui";
import { t as callText } from "../call/texts";
import { maxTextLength } from "../model/outgoing";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t as taskText } from "../task/texts";
import { t } from "../texts";
import { commandsFor } from "./commands";
import { Directory, type DirectoryItem } from "./Directory";

interface HandOverProps {
  work: Work;
  kind: "transfer" | "consult";
  onClose: () => void;
}

/** Transfers or consults in two steps: pick a queue or an agent, then confirm, with a note for them if wanted. */
export function HandOverDialog({ work, kind, onClose }: HandOverProps) {
  const desktop = useDesktop();
  const softphone = useSoftphone();
  const call = useCall(work.id);
  const formId = useId();
  const noteField = useRef<HTMLTextAreaElement>(null);
  const [chosen, setChosen] = useState<DirectoryItem>();
  // The id changes with the text, so that a second attempt does not store the same note twice.
  const [note, setNote] = useState({ text: "", clientId: "" });
  useEffect(() => {
    if (chosen) noteField.current?.focus();
  }, [chosen]);

  const submit = useAction(async ({ target, label: name }: DirectoryItem) => {
    if ("number" in target) {
      await softphone.command(call?.id ?? "", { action: kind, ...target });
      return onClose();
    }
    if (note.text.trim()) {
      const body = { ...note, kind: kind === "consult" ? ("consult" as const) : ("note" as const) };
      const stored = await api.post("/conversations/{id}/notes", { path: { id: work.id }, body });
      desktop.conversation(work.id)?.addNote(stored);
    }
    await commandsFor(desktop, work)[kind](target);
    if (kind === "transfer") toast(t("transferred", { name }));
    onClose();
  });
  const submitOnEnter = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || event.shiftKey || !chosen) return;
    event.preventDefault();
    submit.run(chosen);
  };
  const text = (key: `command.${typeof kind}` | `${typeof kind}Hint`) => (work.data.item ? taskText(key) : t(key));
  const isNumber = !!chosen && "number" in chosen.target;
  const description = isNumber && kind === "transfer" ? callText("transferHint") : text(`${kind}Hint`);
  const footer = chosen && (
    <>
      <Button onClick={() => setChosen(undefined)}>{t("back")}</Button>
      <Button type="submit" form={formId} variant="primary" autoFocus={isNumber} busy={submit.busy}>
        {t(kind === "transfer" ? "transferNow" : "consultNow")}
      </Button>
    </>
  );
  return (
    <Dialog title={text(`command.${kind}`)} description={description} footer={footer} onClose={onClose}>
      {chosen ? (
        <Form id={formId} error={isNumber ? undefined : submit.error} onSubmit={() => submit.run(chosen)}>
          <PickedItem item={chosen} />
          {isNumber ? (
            submit.error !== undefined && (
              <Banner tone="danger">{submit.fieldErrors["/number"] ?? errorMessage(submit.error)}</Banner>
            )
          ) : (
            <Field label={t(kind === "transfer" ? "transferNote" : "consultQuestion")} hint={t("noteHint")} optional>
              <TextArea
                ref={noteField}
                value={note.text}
                maxLength={maxTextLength.note}
                onChange={(event) => setNote({ text: event.target.value, clientId: randomId() })}
                onKeyDown={submitOnEnter}
              />
            </Field>
          )}
        </Form>
      ) : (
        <Directory conversation={work.id} needsRoom={kind === "consult"} takesNumbers={!!call} onPick={setChosen} />
      )}
    </Dialog>
  );
}
