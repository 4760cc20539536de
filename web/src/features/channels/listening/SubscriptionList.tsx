import chevronIcon from "icons/chevron-down.svg";
import removeIcon from "icons/x-lg.svg";
import { useEffect, useState } from "react";
import { api, hasStatus, readPages, usePolled } from "../../../shared/api";
import { channelOf } from "../../../shared/channels";
import { formatDate } from "../../../shared/text";
import { Button, Icon, IconButton, toastError } from "../../../shared/ui";
import { t } from "./texts";

const refreshMs = 120_000;
/** The server subscribes the agent a moment after an acceptance. */
const delaysMs = [1_000, 5_000];

/** The social contacts who reach this agent first. It shows nothing to an agent without any. */
export function SubscriptionList({ conversations }: { conversations: readonly string[] }) {
  const [pages, setPages] = useState(1);
  // Only serving a social conversation adds to an empty list.
  const [isEmpty, setEmpty] = useState(false);
  const { data, error, reload } = usePolled(
    (signal) => readPages((cursor) => api.get("/social-subscriptions", { query: { cursor }, signal }), pages),
    [pages],
    isEmpty && conversations.length === 0 ? Number.POSITIVE_INFINITY : refreshMs,
    { keepPrevious: true },
  );
  useEffect(() => setEmpty(data?.items.length === 0 || hasStatus(error, 403, 404)), [data, error]);
  const served = conversations.join();
  useEffect(() => {
    const timers = served ? delaysMs.map((delay) => setTimeout(reload, delay)) : [];
    return () => timers.forEach(clearTimeout);
  }, [served, reload]);
  if (served && !data && error !== undefined && !hasStatus(error, 404)) {
    return (
      <Button variant="ghost" size="small" onClick={reload}>
        {t("subscriptionsFailed")}
      </Button>
    );
  }
  if (!data?.items.length) return null;
  return (
    <details className="my-queues" open>
      <summary title={t("subscriptionsHint")}>
        <Icon icon={chevronIcon} size={10} />
        <strong>{t("subscriptions")}</strong>
      </summary>
      <ul aria-label={t("subscriptions")}>
        {data.items.map(({ id, platform, name, address, expiresAt }) => (
          <li key={id}>
            <span
              className="row"
              title={t("until", { platform: channelOf(platform).label, date: formatDate(expiresAt) })}
            >
              <Icon icon={channelOf(platform).icon} />
              <span className="truncate">{name ?? address}</span>
            </span>
            <IconButton
              size="small"
              icon={removeIcon}
              label={t("unsubscribe", { name: name ?? address })}
              onClick={() => api.delete("/social-subscriptions/{id}", { path: { id } }).then(reload, toastError)}
            />
          </li>
        ))}
      </ul>
      {data.nextCursor && (
        <Button variant="ghost" size="small" onClick={() => setPages(pages + 1)}>
          {t("more")}
        </Button>
      )}
    </details>
  );
}
