import mentionIcon from "icons/at.svg";
import { useMemo, useState } from "react";
import { RecordDialog, recordsPath } from "../../../shared/history";
import { matchPath } from "../../../shared/router";
import { formatDateTime } from "../../../shared/text";
import { Badge, Button, Popover } from "../../../shared/ui";
import { t } from "./texts";
import { useAlerts } from "./useAlerts";
import { isMention, useMentionAlerts } from "./useMentionAlerts";
import "./MentionsButton.css";

/** The user's recent mentions, for the embedded desktop, which has no page of alerts. It is absent without any. */
export function MentionsButton() {
  const { data } = useAlerts("all");
  const [shown, show] = useState<string>();
  const mentions = useMemo(() => data?.items.filter(isMention).filter(({ resolvedAt }) => !resolvedAt), [data]);
  const unread = useMemo(() => mentions?.filter(({ acknowledgedAt }) => !acknowledgedAt), [mentions]);
  useMentionAlerts(unread, shown, show);
  const conversation = shown && matchPath(`${recordsPath}/{id}`, shown)?.id;
  const count = unread?.length ?? 0;
  return (
    <>
      {!!mentions?.length && (
        <Popover
          label={t("mentions")}
          trigger={(attributes) => (
            <Button variant="ghost" icon={mentionIcon} aria-label={t("unreadMentions", { count })} {...attributes}>
              {count > 0 && (
                <Badge tone="accent" solid>
                  {count}
                </Badge>
              )}
            </Button>
          )}
        >
          {(close) => (
            <ul className="alerts-mentions">
              {mentions.map(({ id, title, link, raisedAt, acknowledgedAt }) => (
                <li key={id}>
                  <button
                    type="button"
                    onClick={() => {
                      close();
                      show(link);
                    }}
                  >
                    <span>
                      {title} {!acknowledgedAt && <Badge tone="accent">{t("new")}</Badge>}
                    </span>
                    <span className="muted">{formatDateTime(raisedAt)}</span>
                  </button>
                </li>
              ))}
            </ul>
          )}
        </Popover>
      )}
      {conversation && <RecordDialog key={shown} id={conversation} withNoteForm onClose={() => show(undefined)} />}
    </>
  );
}
