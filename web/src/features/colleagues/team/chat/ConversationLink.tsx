import linkIcon from "icons/link-45deg.svg";
import lockIcon from "icons/lock.svg";
import { useState } from "react";
import { api, bearerToken, hasStatus, readPages, useLoad, useSession } from "../../../../shared/api";
import { Bubble } from "../../../../shared/conversation";
import { Dialog, EmptyState, Icon, LinkButton, WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";

/** A link to a customer's conversation. It opens the transcript with the reader's own rights. */
export function ConversationLink({ id }: { id: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="message-file team-link" onClick={() => setOpen(true)}>
        <Icon icon={linkIcon} size={20} />
        <span className="truncate">{t("linked")}</span>
        <small className="truncate">{t("linkedHint")}</small>
      </button>
      {isOpen && <TranscriptDialog id={id} onClose={() => setOpen(false)} />}
    </>
  );
}

function TranscriptDialog({ id, onClose }: { id: string; onClose: () => void }) {
  const { user, permissions } = useSession();
  const result = useLoad(
    async (signal) => {
      const path = { id };
      const [{ segments }, { items }] = await Promise.all([
        api.get("/conversations/{id}", { path, signal }),
        readPages((cursor) => api.get("/conversations/{id}/messages", { path, query: { cursor }, signal })),
      ]);
      return { isMine: segments.some(({ agent }) => agent === user.id), messages: items.reverse() };
    },
    [id],
  );
  const name = encodeURIComponent(id);
  const seesReports = permissions.includes("reports.read") && !bearerToken.get();
  const footer = result.data?.isMine ? (
    <LinkButton to={`/desktop/${name}`}>{t("openInDesktop")}</LinkButton>
  ) : (
    result.data && seesReports && <LinkButton to={`/reports/interactions/${name}`}>{t("openDetails")}</LinkButton>
  );
  return (
    <Dialog title={t("linked")} size="large" footer={footer} onClose={onClose} closeOnOutsideClick>
      {hasStatus(result.error, 403, 404) ? (
        <EmptyState icon={lockIcon} title={t("noAccess")} description={t("noAccessHint")} />
      ) : (
        <WhenLoaded result={result}>
          {({ messages }) => (
            <div className="team-transcript">
              {messages.length === 0 && <p className="muted">{t("noTranscript")}</p>}
              {messages.map(({ number, from, time, text, attachments }, index) => (
                <Bubble
                  key={number}
                  from={from}
                  author={t(`from.${from}`)}
                  time={time}
                  isGrouped={messages[index - 1]?.from === from}
                  text={text}
                  files={{ conversation: id, attachments }}
                />
              ))}
            </div>
          )}
        </WhenLoaded>
      )}
    </Dialog>
  );
}
