import lockIcon from "icons/lock-fill.svg";
import deleteIcon from "icons/trash.svg";
import { useState } from "react";
import { api, useAction, useSession } from "../../../../shared/api";
import type { CoachingNote } from "../../../../shared/api/generated";
import { LeaveGuard } from "../../../../shared/editing";
import { formatDateTime } from "../../../../shared/text";
import {
  Badge,
  Button,
  Checkbox,
  ConfirmDialog,
  Field,
  Form,
  IconButton,
  rejectFields,
  TextArea,
} from "../../../../shared/ui";
import { Card } from "../parts";
import { t } from "./texts";

export function Notes({ id, notes, onChange }: { id: string; notes: CoachingNote[]; onChange: () => void }) {
  const me = useSession().user.id;
  const [text, setText] = useState("");
  const [isPrivate, setPrivate] = useState(false);
  const [deleted, setDeleted] = useState<string>();
  const add = useAction(async () => {
    rejectFields({ "/text": !text.trim() && t("emptyNote") });
    await api.post("/coaching-appointments/{id}/notes", { path: { id }, body: { text: text.trim(), isPrivate } });
    setText("");
    onChange();
  });
  return (
    <Card title={t("notes")}>
      {notes.length === 0 && <p className="muted">{t("noNotes")}</p>}
      <ul className="activity-notes activity-items">
        {notes.map((note) => (
          <li key={note.id}>
            <div className="row">
              <strong className="truncate">{note.authorName}</strong>
              {note.isPrivate && <Badge icon={lockIcon}>{t("private")}</Badge>}
              <time className="activity-note">{formatDateTime(note.time)}</time>
              {note.author === me && (
                <IconButton
                  icon={deleteIcon}
                  size="small"
                  label={t("deleteNote")}
                  onClick={() => setDeleted(String(note.id))}
                />
              )}
            </div>
            <p className="activity-text">{note.text}</p>
          </li>
        ))}
      </ul>
      <Form error={add.error} onSubmit={add.run}>
        <Field label={t("newNote")} error={add.fieldErrors["/text"]}>
          <TextArea value={text} onChange={({ target }) => setText(target.value)} />
        </Field>
        <Checkbox label={t("private")} hint={t("privateHint")} checked={isPrivate} onChange={setPrivate} />
        <div className="activity-buttons">
          <Button type="submit" busy={add.busy}>
            {t("addNote")}
          </Button>
        </div>
      </Form>
      <LeaveGuard active={!!text.trim()} />
      {deleted && (
        <ConfirmDialog
          title={t("deleteTitle")}
          description={t("deleteHint")}
          confirmLabel={t("delete")}
          danger
          onConfirm={() =>
            api.delete("/coaching-appointments/{id}/notes/{note}", { path: { id, note: deleted } }).then(onChange)
          }
          onClose={() => setDeleted(undefined)}
        />
      )}
    </Card>
  );
}
