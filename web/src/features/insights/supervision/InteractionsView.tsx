import emptyIcon from "icons/check2-circle.svg";
import { useState } from "react";
import { api, usePolled, withNewParameters } from "../../../shared/api";
import type { Conversation, Wallboard } from "../../../shared/api/generated";
import { BulkBar, useBulkSelection } from "../../../shared/bulk";
import { useQueryParameter } from "../../../shared/router";
import { formatNumber } from "../../../shared/text";
import { Badge, type Column, EmptyState, Icon, mediumOf, Table, WhenLoaded } from "../../../shared/ui";
import { Elapsed } from "./Elapsed";
import { useFilters, viewPath } from "./filters";
import { attributesOf, customerOf, nameIn } from "./model";
import { t } from "./texts";

const rowLimit = 100;
/** Only the queues that have such interactions are read, unless their ids are longer than this. */
const idsLimit = 4000;

/** The waiting list, or the interactions that are with agents. */
export function InteractionsView({ state, board }: { state: "waiting" | "connected"; board: Wallboard }) {
  const { queue, mediaType } = useFilters();
  const [selected] = useQueryParameter("conversation");
  const query = { state, queue, mediaType, limit: rowLimit };
  const [names] = useState(() => new Map<string, string>());
  const ids = board.queues.flatMap((each) => (each[state] > 0 || !each.complete ? each.id : [])).join(",");
  const result = usePolled(
    async (signal) => {
      if (!ids && !queue) return { items: [], total: 0 };
      const list = await withNewParameters(queue || ids.length > idsLimit ? {} : { ids }, (added) =>
        api.get("/activity/interactions", { query: { ...query, ...added }, signal }),
      );
      await addOwnerNames(names, list.items, signal);
      return list;
    },
    [query, !ids && !queue],
  );
  const selection = useBulkSelection<Conversation>(result.data?.items ?? [], customerOf, JSON.stringify(query));
  const columns: Column<Conversation>[] = [
    ...(selection.checkboxes ? [selection.checkboxes] : []),
    { header: t("customer"), wide: true, cell: (row) => <Customer row={row} isSelected={row.id === selected} /> },
    { header: t("queue"), secondary: true, cell: (row) => nameIn(board.queues, row.queue) },
    ...(selected ? [] : [channel]),
    ...(state === "waiting" ? waitingColumns : connectedColumns(names)),
  ];
  return (
    <>
      <WhenLoaded result={result}>
        {({ items, total }) =>
          items.length === 0 ? (
            <EmptyState icon={emptyIcon} title={t(`empty.${state}`)} description={t("emptyHint")} />
          ) : (
            <>
              <Table
                label={t(`view.${state}`)}
                columns={columns}
                rows={items}
                link={({ id }) => viewPath(state, { conversation: id })}
              />
              {total > rowLimit && <p className="live-note">{t("partial", { shown: items.length, total })}</p>}
            </>
          )
        }
      </WhenLoaded>
      <BulkBar selection={selection} onChange={result.reload} />
    </>
  );
}

/** An agent whom the user may not see keeps the id as the name. */
async function addOwnerNames(names: Map<string, string>, conversations: Conversation[], signal: AbortSignal) {
  const unknown = conversations.flatMap(({ owner }) => (owner && !names.has(owner) ? owner : []));
  if (unknown.length === 0) return;
  const { items } = await withNewParameters({ ids: unknown.join(",") }, (query) =>
    api.get("/activity/agents", { query, signal }),
  );
  for (const id of unknown) names.set(id, nameIn(items, id));
}

const channel: Column<Conversation> = {
  header: t("channel"),
  secondary: true,
  cell: (row) => [mediumOf(row.mediaType).label, attributesOf(row).channel].filter(Boolean).join(" · "),
};

const waitingColumns: Column<Conversation>[] = [
  {
    header: t("position"),
    numeric: true,
    secondary: true,
    cell: ({ state, position }) =>
      state === "alerting" ? <Badge tone="accent">{t("state.alerting")}</Badge> : position || t("none"),
  },
  { header: t("priority"), numeric: true, secondary: true, cell: ({ priority }) => formatNumber(priority) },
  { header: t("wait"), numeric: true, cell: ({ waitingSince }) => <Elapsed since={waitingSince} /> },
];

function connectedColumns(names: ReadonlyMap<string, string>): Column<Conversation>[] {
  const since = ({ segments }: Conversation) =>
    segments.find(({ role, state }) => role === "owner" && state === "connected")?.connectedAt;
  return [
    { header: t("agent"), cell: ({ owner }) => (owner ? names.get(owner) : t("none")) },
    { header: t("state"), secondary: true, cell: ({ state }) => t(`state.${state}`) },
    { header: t("duration"), numeric: true, secondary: true, cell: (row) => <Elapsed since={since(row)} /> },
  ];
}

function Customer({ row, isSelected }: { row: Conversation; isSelected: boolean }) {
  const { topic, subject } = attributesOf(row);
  return (
    <span className="live-customer" data-selected={isSelected}>
      <Icon icon={mediumOf(row.mediaType).icon} /> {customerOf(row)} <span className="muted">{topic ?? subject}</span>
    </span>
  );
}
