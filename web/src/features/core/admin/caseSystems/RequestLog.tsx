import emptyIcon from "icons/inboxes.svg";
import { useState } from "react";
import { api, usePolled } from "../../../../shared/api";
import type { RoutingRequest } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { formatDateTime } from "../../../../shared/text";
import {
  Badge,
  type Column,
  EmptyState,
  Pager,
  SearchInput,
  Section,
  Select,
  Table,
  type Tone,
  usePaging,
  WhenLoaded,
} from "../../../../shared/ui";
import { CallbackDialog } from "./CallbackDialog";
import { t } from "./texts";

type StateFilter = RoutingRequest["state"] | "open";

const pageSize = 8;
const tones: Record<RoutingRequest["state"], Tone> = {
  requested: "warning",
  queued: "accent",
  alerting: "warning",
  accepted: "success",
  held: "warning",
  parked: "neutral",
  closed: "neutral",
  cancelled: "neutral",
  expired: "danger",
  failed: "danger",
};
const states = ["open", ...Object.keys(tones)] as StateFilter[];

/** A case system's requests, newest first. */
export function RequestLog({ id }: { id: string }) {
  const [search, setSearch] = useQueryParameter("request");
  const [chosen, setState] = useQueryParameter("state");
  const state = states.find((each) => each === chosen);
  return (
    <Section title={t("log")} description={t("logAbout")}>
      <div className="admin-case-filters">
        <SearchInput label={t("findRequest")} value={search} onChange={(event) => setSearch(event.target.value)} />
        <Select aria-label={t("state")} value={state ?? ""} onChange={(event) => setState(event.target.value)}>
          <option value="">{t("allStates")}</option>
          {states.map((each) => (
            <option key={each} value={each}>
              {t(each)}
            </option>
          ))}
        </Select>
      </div>
      <RequestPage key={`${state}/${search}`} id={id} state={state} externalId={search.trim() || undefined} />
    </Section>
  );
}

function RequestPage({ id, state, externalId }: { id: string; state?: StateFilter; externalId?: string }) {
  const paging = usePaging(id, pageSize);
  const [opened, setOpened] = useState<RoutingRequest>();
  const query = { ...paging.query, state, externalId };
  const page = usePolled(
    (signal) => api.get("/case-systems/{id}/requests", { path: { id }, query, signal }),
    [id, query],
  );
  const next = page.data?.nextCursor;
  const columns: Column<RoutingRequest>[] = [
    {
      header: t("externalId"),
      cell: (request) => (
        <button type="button" className="ui-table-link admin-delivery-event" onClick={() => setOpened(request)}>
          <span className="truncate">{request.externalId}</span>
          <small className="truncate muted">{t(request.kind)}</small>
        </button>
      ),
    },
    { header: t("state"), cell: (request) => <Badge tone={tones[request.state]}>{t(request.state)}</Badge> },
    { header: t("queue"), cell: ({ queue, tandemQueue }) => queue ?? tandemQueue, secondary: true },
    { header: t("agent"), cell: ({ agent, tandemAgent }) => agent ?? tandemAgent, secondary: true },
    { header: t("created"), cell: ({ createdAt }) => formatDateTime(createdAt), secondary: true },
  ];
  const empty =
    state || externalId ? { title: t("noMatches") } : { title: t("noRequests"), description: t("noRequestsHint") };
  const close = () => {
    setOpened(undefined);
    page.reload();
  };
  return (
    <div className="admin-deliveries stack">
      <WhenLoaded result={page}>
        {({ items }) =>
          items.length > 0 ? (
            <Table label={t("log")} columns={columns} rows={items.map((item) => ({ id: item.externalId, ...item }))} />
          ) : (
            <EmptyState icon={emptyIcon} {...empty} />
          )
        }
      </WhenLoaded>
      <Pager paging={paging} next={next} />
      {opened && <CallbackDialog id={id} request={opened} onClose={close} />}
    </div>
  );
}
