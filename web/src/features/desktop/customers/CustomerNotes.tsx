import addIcon from "icons/plus-lg.svg";
import deleteIcon from "icons/trash.svg";
import { useState } from "react";
import { api, randomId, useAction, useLoad, useSession } from "../../../shared/api";
import type { CustomerNote } from "../../../shared/api/generated";
import { TextContent } from "../../../shared/conversation";
import { SavedValues } from "../../../shared/state";
import { formatDate, formatDateTime } from "../../../shared/text";
import { Button, ConfirmDialog, Field, Form, IconButton, TextArea, WhenLoaded } from "../../../shared/ui";
import { t } from "./texts";
import "./CustomerNotes.css";

interface CustomerNotesProps {
  customer: string;
  /** The conversation through which an agent reaches the customer. */
  conversation?: string;
  mayWrite: boolean;
}

type Draft = { text: string; clientId: string };

const shownAtFirst = 3;

function requestsFor({ customer, conversation }: CustomerNotesProps) {
  const list = conversation ? "/conversations/{id}/customer-notes" : "/customers/{id}/notes";
  const path = { id: conversation ?? customer };
  return {
    read: (signal: AbortSignal) => api.get(list, { path, signal }),
    add: (body: Draft) => api.post(list, { path, body }),
    remove: (noteId: string) => api.delete(`${list}/{noteId}`, { path: { ...path, noteId } }),
  };
}

/** The notes about a customer, newest first. Key it by the customer. */
export function CustomerNotes(props: CustomerNotesProps) {
  const { user, clusterRoles } = useSession();
  const requests = requestsFor(props);
  const notes = useLoad(requests.read, [props.customer]);
  const [showsAll, setShowsAll] = useState(false);
  const [deleted, setDeleted] = useState<string>();
  const deletesAny = clusterRoles.some((role) => role === "admin" || role === "supervisor");
  return (
    <WhenLoaded result={notes}>
      {({ items }) => (
        <div className="customer-notes">
          {items.slice(0, showsAll ? undefined : shownAtFirst).map((note) => (
            <NoteCard
              key={note.id}
              note={note}
              onDelete={
                props.mayWrite && (deletesAny || note.author === user.id) ? () => setDeleted(note.id) : undefined
              }
            />
          ))}
          {!showsAll && items.length > shownAtFirst && (
            <Button size="small" variant="ghost" onClick={() => setShowsAll(true)}>
              {t("showAllNotes", { count: items.length })}
            </Button>
          )}
          {props.mayWrite && (
            <NewNote customer={props.customer} onSave={(draft) => requests.add(draft).then(notes.reload)} />
          )}
          {deleted && (
            <ConfirmDialog
              title={t("deleteNote")}
              description={t("deleteNoteHint")}
              confirmLabel={t("deleteNote")}
              danger
              onConfirm={() => requests.remove(deleted).then(notes.reload)}
              onClose={() => setDeleted(undefined)}
            />
          )}
        </div>
      )}
    </WhenLoaded>
  );
}

function NoteCard({ note: { authorName, time, text }, onDelete }: { note: CustomerNote; onDelete?: () => void }) {
  return (
    <article className="customer-note" aria-label={t("noteBy", { name: authorName })}>
      <TextContent text={text} />
      <p>
        <span className="truncate">
          {authorName} ·{" "}
          <time dateTime={time} title={formatDateTime(time)}>
            {formatDate(time)}
          </time>
        </span>
        {onDelete && <IconButton size="small" icon={deleteIcon} label={t("deleteNote")} onClick={onDelete} />}
      </p>
    </article>
  );
}

/** An unsaved note survives leaving the page. */
function NewNote({ customer, onSave }: { customer: string; onSave: (draft: Draft) => Promise<void> }) {
  const saved = new SavedValues<Draft>(useSession().user.id, "customerNoteDraft");
  const [draft, showDraft] = useState(() => saved.readAll().get(customer));
  const [isNew, setNew] = useState(false);
  const setDraft = (next: Draft | undefined) => {
    showDraft(next);
    if (next?.text) saved.write(customer, next);
    else saved.delete(customer);
  };
  const save = useAction(async () => {
    if (draft?.text.trim()) await onSave(draft);
    setDraft(undefined);
  });
  const begin = () => {
    setNew(true);
    setDraft({ text: "", clientId: randomId() });
  };
  if (!draft)
    return (
      <Button size="small" icon={addIcon} onClick={begin}>
        {t("addNote")}
      </Button>
    );
  return (
    <Form onSubmit={save.run} error={save.error}>
      <Field label={t("newNote")} hideLabel error={save.fieldErrors["/text"]}>
        <TextArea
          rows={3}
          dir="auto"
          autoFocus={isNew}
          placeholder={t("notePlaceholder")}
          value={draft.text}
          readOnly={save.busy}
          onChange={({ target }) => setDraft({ text: target.value, clientId: randomId() })}
        />
      </Field>
      <div className="row">
        <Button size="small" type="submit" variant="primary" busy={save.busy}>
          {t("saveNote")}
        </Button>
        <Button size="small" onClick={() => setDraft(undefined)}>
          {t("discardNote")}
        </Button>
      </div>
    </Form>
  );
}
