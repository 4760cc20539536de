import emptyIcon from "icons/send.svg";
import { useState } from "react";
import { api, usePolled } from "../../../../shared/api";
import type { WebhookDelivery } from "../../../../shared/api/generated";
import { formatDateTime } from "../../../../shared/text";
import { type Column, EmptyState, Pager, Table, usePaging, WhenLoaded } from "../../../../shared/ui";
import { DeliveryDialog } from "./DeliveryDialog";
import { describeAttempt, StateBadge, shortType } from "./delivery";
import { t } from "./texts";

export type Filter = "all" | "pending" | "dead";

const pageSize = 10;
const emptyTexts = {
  all: { title: t("emptyAll"), description: t("emptyAllHint") },
  pending: { title: t("emptyPending") },
  dead: { title: t("emptyDead"), description: t("emptyDeadHint") },
};

/** A webhook's deliveries, newest first, one page at a time. */
export function DeliveryList({ id, filter }: { id: string; filter: Filter }) {
  const paging = usePaging(id, pageSize);
  const [opened, setOpened] = useState<WebhookDelivery>();
  const query = { ...paging.query, state: filter === "all" ? undefined : filter };
  const page = usePolled(
    (signal) => api.get("/webhooks/{id}/deliveries", { path: { id }, query, signal }),
    [id, query],
  );
  const next = page.data?.nextCursor;
  const columns: Column<WebhookDelivery>[] = [
    {
      header: t("event"),
      wide: true,
      cell: (delivery) => (
        <button type="button" className="ui-table-link admin-delivery-event" onClick={() => setOpened(delivery)}>
          <span className="truncate">{shortType(delivery)}</span>
          <small className="truncate muted">{delivery.subject}</small>
        </button>
      ),
    },
    { header: t("state"), cell: (delivery) => <StateBadge delivery={delivery} /> },
    { header: t("result"), cell: ({ lastAttempt }) => lastAttempt && describeAttempt(lastAttempt), secondary: true },
    { header: t("queued"), cell: ({ queuedAt }) => formatDateTime(queuedAt), secondary: true },
  ];
  return (
    <div className="admin-deliveries stack">
      <WhenLoaded result={page}>
        {({ items }) =>
          items.length > 0 ? (
            <Table label={t("deliveries")} columns={columns} rows={items} />
          ) : (
            <EmptyState icon={emptyIcon} {...emptyTexts[filter]} />
          )
        }
      </WhenLoaded>
      <Pager paging={paging} next={next} />
      {opened && <DeliveryDialog webhook={id} delivery={opened} onClose={() => setOpened(undefined)} />}
    </div>
  );
}
