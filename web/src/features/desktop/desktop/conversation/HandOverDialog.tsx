import { type KeyboardEvent, useEffect, useId, useRef, useState } from "react";
import { api, errorMessage, isDegraded, randomId, useAction } from "../../../../shared/api";
import { PickedItem } from "../../../../shared/directory";
import { useCall, useSoftphone } from "../../../../shared/phone";
import { Banner, Button, Checkbox, Dialog, Field, Form, TextArea, toast } from "../../../../shared/ui";
import { t as callText } from "../call/texts";
import { maxTextLength } from "../model/outgoing";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t as taskText } from "../task/texts";
import { t } from "../texts";
import { commandsFor } from "./commands";
import { Directory, type DirectoryItem } from "./Directory";
import { ReplyPreview, useUnsentReply } from "./ReplyPreview";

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
  const note = useHandOverNote(work.id, kind === "consult" ? "consult" : "note");
  const reply = useUnsentReply(work);
  const [sendsReply, setSendsReply] = useState(false);
  useEffect(() => {
    if (chosen) noteField.current?.focus();
  }, [chosen]);

  const submit = useAction(async ({ target, label: name }: DirectoryItem) => {
    if ("number" in target) {
      await softphone.command(call?.id ?? "", { action: kind, ...target });
      return onClose();
    }
    const commands = commandsFor(desktop, work);
    if (sendsReply) await commands.sendReply();
    await note.store();
    await commands[kind](target);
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
          {chosen.isUnstaffed && <Banner tone="warning">{t("unstaffedQueue", { name: chosen.label })}</Banner>}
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
                onChange={(event) => note.edit(event.target.value)}
                onKeyDown={submitOnEnter}
              />
            </Field>
          )}
          {kind === "transfer" && reply && <ReplyPreview reply={reply} />}
          {kind === "transfer" && reply?.canSend && (
            <Checkbox label={t("sendReplyFirst")} checked={sendsReply} onChange={setSendsReply} />
          )}
        </Form>
      ) : (
        <Directory conversation={work.id} needsRoom={kind === "consult"} takesNumbers={!!call} onPick={setChosen} />
      )}
    </Dialog>
  );
}

/** Holds the note for the colleague. It moves into the wrap-up if the conversation ends while the dialog is open. */
function useHandOverNote(id: string, kind: "note" | "consult") {
  const desktop = useDesktop();
  // The id changes with the text, so that a second attempt does not store the same note twice.
  const [note, setNote] = useState({ text: "", clientId: "" });
  const unstored = useRef("");
  useEffect(
    () => () => {
      if (!desktop.find(id)?.segment) desktop.drafts.append(id, "note", unstored.current);
    },
    [desktop, id],
  );
  return {
    text: note.text,
    edit: (text: string) => {
      unstored.current = text;
      setNote({ text, clientId: randomId() });
    },
    store: async () => {
      if (!note.text.trim()) return;
      if (isDegraded.get()) {
        // The note follows when the database returns.
        desktop.outbox.add({ conversation: id, kind, text: note.text, attachments: [] }, note.clientId);
        unstored.current = "";
        return;
      }
      const stored = await api.post("/conversations/{id}/notes", { path: { id }, body: { ...note, kind } });
      unstored.current = "";
      desktop.conversation(id)?.addNote(stored);
    },
  };
}
