import { api, hasStatus, usePolled } from "../../../../shared/api";
import { NoteForm, TextContent } from "../../../../shared/conversation";
import { formatDateTime } from "../../../../shared/text";
import { Avatar, WhenLoaded } from "../../../../shared/ui";
import { Panel } from "../../../../shared/workitem";
import { pollMs } from "../Polled";
import { t } from "../texts";

export function Notes({ id }: { id: string }) {
  const notes = usePolled(
    (signal) =>
      api
        .get("/conversations/{id}/notes", { path: { id }, signal })
        .catch((error: unknown) => (hasStatus(error, 403, 404) ? null : Promise.reject(error))),
    [id],
    pollMs,
  );
  return (
    <Panel title={t("notes")}>
      <WhenLoaded result={notes}>
        {(page) =>
          page ? (
            <>
              {page.items.map(({ id, author, time, text }) => (
                <article key={id} className="tasks-note">
                  <div className="row">
                    <Avatar name={author.name} size="small" />
                    <strong>{author.name}</strong>
                    <time className="muted" dateTime={time}>
                      {formatDateTime(time)}
                    </time>
                  </div>
                  <TextContent text={text} />
                </article>
              ))}
              <NoteForm id={id} placeholder={t("notePlaceholder")} onSent={notes.reload} />
            </>
          ) : (
            <p className="muted">{t("notesHidden")}</p>
          )
        }
      </WhenLoaded>
    </Panel>
  );
}
