import { type KeyboardEvent, useRef, useState } from "react";
import { api, randomId, useAction, useSession } from "../api";
import { SavedValues } from "../state";
import { Button, Field, Form, TextArea } from "../ui";
import { MentionPicker } from "./MentionPicker";
import { t } from "./texts";
import "./NoteForm.css";

const blank = { text: "", clientId: "" };

/** Adds an internal note to a conversation or work item. An unsent note survives leaving the page. */
export function NoteForm({ id, placeholder, onSent }: { id: string; placeholder: string; onSent: () => void }) {
  const saved = new SavedValues<typeof blank>(useSession().user.id, "noteDraft");
  // An unchanged draft keeps its id, so that sending it again after a failure cannot double the note.
  const [draft, showDraft] = useState(() => saved.readAll().get(id) ?? blank);
  const setDraft = (next: typeof blank) => {
    showDraft(next);
    if (next.text) saved.write(id, next);
    else saved.delete(id);
  };
  const field = useRef<HTMLTextAreaElement>(null);
  const setText = (text: string) => setDraft({ text, clientId: randomId() });
  const send = useAction(async () => {
    if (!draft.text.trim()) return;
    await api.post("/conversations/{id}/notes", { path: { id }, body: draft });
    setDraft(blank);
    onSent();
  });
  const sendOnEnter = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || event.shiftKey) return;
    event.preventDefault();
    send.run();
  };
  return (
    <Form onSubmit={send.run} error={send.error}>
      <div className="note-form">
        <Field label={t("kind.note")} hideLabel error={send.fieldErrors["/text"]}>
          <TextArea
            ref={field}
            rows={2}
            placeholder={placeholder}
            value={draft.text}
            readOnly={send.busy}
            onKeyDown={sendOnEnter}
            onChange={(event) => setText(event.target.value)}
          />
        </Field>
        <Button type="submit" busy={send.busy}>
          {t("sendNote")}
        </Button>
      </div>
      <MentionPicker conversation={id} field={field} text={draft.text} onChange={setText} />
    </Form>
  );
}
