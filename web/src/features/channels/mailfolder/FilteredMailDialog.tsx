import { useState } from "react";
import { api, basePath, useAction, useLoad } from "../../../shared/api";
import type { FilteredMailContent } from "../../../shared/api/generated";
import { formatDateTime } from "../../../shared/text";
import { Button, ConfirmDialog, Dialog, LinkButton, toast, toastError, WhenLoaded } from "../../../shared/ui";
import { ReasonBadge } from "./ReasonBadge";
import { t } from "./texts";

interface Props {
  id: string;
  onChange: () => void;
  onClose: () => void;
}

/** Shows a mail as plain text, so that spam has no link to click and loads nothing. */
export function FilteredMailDialog({ id, onChange, onClose }: Props) {
  const path = { id };
  const content = useLoad((signal) => api.get("/filtered-mail/{id}", { path, signal }), [path]);
  const [isDeleting, setDeleting] = useState(false);
  const finish = (outcome: "released" | "deleted") => {
    onClose();
    onChange();
    toast(t(outcome));
  };
  const release = useAction(() =>
    api.post("/filtered-mail/{id}/release", { path }).then(() => finish("released"), toastError),
  );
  const footer = content.data && (
    <>
      <LinkButton external variant="ghost" to={`${basePath}/filtered-mail/${content.data.mail.id}/original`}>
        {t("download")}
      </LinkButton>
      <Button onClick={() => setDeleting(true)}>{t("delete")}</Button>
      <Button variant="primary" busy={release.busy} onClick={() => release.run()}>
        {t("release")}
      </Button>
    </>
  );
  return (
    <Dialog title={content.data?.mail.subject || t("title")} size="large" footer={footer} onClose={onClose}>
      <WhenLoaded result={content}>{(loaded) => <Content {...loaded} />}</WhenLoaded>
      {isDeleting && (
        <ConfirmDialog
          danger
          title={t("deleteQuestion")}
          description={t("deleteHint")}
          confirmLabel={t("delete")}
          onConfirm={() => api.delete("/filtered-mail/{id}", { path }).then(() => finish("deleted"))}
          onClose={() => setDeleting(false)}
        />
      )}
    </Dialog>
  );
}

function Content({ mail, text, attachments }: FilteredMailContent) {
  return (
    <>
      <dl className="mailfolder-facts">
        <dt>{t("from")}</dt>
        <dd>
          {mail.from ?? t("noSender")} <bdi className="muted">{mail.fromName}</bdi>
        </dd>
        <dt>{t("mailbox")}</dt>
        <dd>{mail.mailboxName ?? mail.mailbox}</dd>
        <dt>{t("received")}</dt>
        <dd>{formatDateTime(mail.time)}</dd>
        <dt>{t("reason")}</dt>
        <dd>
          <ReasonBadge reason={mail.reason} />
        </dd>
        {attachments.length > 0 && (
          <>
            <dt>{t("attachments")}</dt>
            <dd>{attachments.join(", ")}</dd>
          </>
        )}
      </dl>
      <p className="mailfolder-text" dir="auto">
        {text || t("noText")}
      </p>
    </>
  );
}
