import actionsIcon from "icons/arrow-left-right.svg";
import addIcon from "icons/plus-lg.svg";
import { readAllowed, readList, usePolled, useSession } from "../../../shared/api";
import type { DataAction, DataActionStatistics } from "../../../shared/api/generated";
import { newId } from "../../../shared/editing";
import { matchPath, usePath, useQueryParameter } from "../../../shared/router";
import { formatNumber } from "../../../shared/text";
import { Badge, type Column, EmptyState, LinkButton, Page, SearchInput, Table, WhenLoaded } from "../../../shared/ui";
import { ActionEditor } from "./ActionEditor";
import { failureCount, formatMilliseconds, refreshMs } from "./Activity";
import { listPaths, managePermission, pathOf } from "./documents";
import { t } from "./texts";

type Row = DataAction & { integrationName: string; statistics?: DataActionStatistics };

function figure(
  header: string,
  read: (statistics: DataActionStatistics) => number | null | undefined,
  format = formatNumber,
): Column<Row> {
  const sortBy = ({ statistics }: Row) => statistics && read(statistics);
  const cell = (row: Row) => {
    const value = sortBy(row);
    return typeof value === "number" ? format(value) : "–";
  };
  return { header, cell, sortBy, numeric: true, secondary: true, hint: t("period.24") };
}

const columns: Column<Row>[] = [
  { header: t("name"), cell: ({ name }) => name, sortBy: ({ name }) => name, wide: true },
  {
    header: t("state"),
    cell: ({ statistics }) =>
      statistics?.pausedUntil ? (
        <Badge tone="danger">{t("paused")}</Badge>
      ) : (
        <Badge tone="success">{t("active")}</Badge>
      ),
  },
  {
    header: t("integration"),
    cell: (row) => row.integrationName,
    sortBy: (row) => row.integrationName,
    secondary: true,
  },
  figure(t("calls"), ({ calls }) => calls),
  figure(t("failures"), failureCount),
  figure(t("median"), (each) => each.medianMilliseconds, formatMilliseconds),
];

export function ActionsPage() {
  const id = matchPath("/automation/actions/{id}", usePath())?.id;
  return id ? <ActionEditor key={id} id={id} /> : <ActionList />;
}

async function readRows(signal: AbortSignal): Promise<Row[]> {
  const [actions, integrations, statistics] = await Promise.all([
    readList("/data-actions", signal),
    readAllowed("/integrations", signal),
    readList("/data-action-statistics", signal),
  ]);
  const byId = new Map(statistics.map((each) => [each.id, each]));
  return actions.map((action) => ({
    ...action,
    integrationName: integrations.find(({ id }) => id === action.integration)?.name ?? action.integration,
    statistics: byId.get(action.id),
  }));
}

function ActionList() {
  const canManage = useSession().permissions.includes(managePermission);
  const [search, setSearch] = useQueryParameter("q");
  const actions = usePolled(readRows, [], refreshMs);
  const matches = ({ id, name, integration, integrationName, description }: Row) =>
    [id, name, integration, integrationName, description].join(" ").toLowerCase().includes(search.trim().toLowerCase());
  const create = canManage && (
    <LinkButton to={pathOf("data-actions", newId)} variant="primary" icon={addIcon}>
      {t("new.data-actions")}
    </LinkButton>
  );
  const connect = canManage && <LinkButton to={listPaths.integrations}>{t("connectSystem")}</LinkButton>;
  const list = (rows: Row[]) => {
    if (rows.length > 0) {
      return (
        <Table label={t("data-actions")} columns={columns} rows={rows} link={({ id }) => pathOf("data-actions", id)} />
      );
    }
    if (search) return <EmptyState icon={actionsIcon} title={t("noMatch")} description={t("noMatchHint")} />;
    return <EmptyState icon={actionsIcon} title={t("noActions")} description={t("noActionsHint")} action={connect} />;
  };
  return (
    <Page title={t("data-actions")} actions={create}>
      <div className="editing-toolbar">
        <SearchInput label={t("search")} value={search} onChange={(event) => setSearch(event.target.value)} />
      </div>
      <WhenLoaded result={actions}>{(rows) => list(rows.filter(matches))}</WhenLoaded>
    </Page>
  );
}
