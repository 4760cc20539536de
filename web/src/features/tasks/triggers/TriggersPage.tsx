import icon from "icons/lightning-charge.svg";
import addIcon from "icons/plus-lg.svg";
import { api, useLoad, usePolled, useSession } from "../../../shared/api";
import type { TriggerBacklog } from "../../../shared/api/generated";
import { newId } from "../../../shared/editing";
import { matchPath, usePath, useQueryParameter } from "../../../shared/router";
import { NoAccessPage } from "../../../shared/shell";
import {
  Badge,
  type Column,
  EmptyState,
  LinkButton,
  Page,
  SearchInput,
  Table,
  Tabs,
  WhenLoaded,
} from "../../../shared/ui";
import { actionOf, type Listed, readTriggers, triggers } from "./documents";
import { RunLog } from "./RunLog";
import { TriggerEditor } from "./TriggerEditor";
import { t } from "./texts";
import "./triggers.css";

const tabs = (["triggers", "runs"] as const).map((id) => ({ id, label: t(id) }));

export function TriggersPage() {
  const canManage = triggers.canManage(useSession());
  const id = matchPath("/automation/triggers/{id}", usePath())?.id;
  if (id === newId && !canManage) return <NoAccessPage />;
  return id ? <TriggerEditor key={id} id={id} /> : <Overview canManage={canManage} />;
}

function Overview({ canManage }: { canManage: boolean }) {
  const [tab, setTab] = useQueryParameter("tab");
  const loaded = useLoad(readTriggers, []);
  const create = canManage && (
    <LinkButton to={`${triggers.path}/${newId}`} variant="primary" icon={addIcon}>
      {t("newTrigger")}
    </LinkButton>
  );
  return (
    <Page title={t("triggers")} actions={create}>
      <Tabs label={t("views")} tabs={tabs} selected={tab === "runs" ? tab : "triggers"} onSelect={setTab}>
        <WhenLoaded result={loaded}>
          {(all) => (tab === "runs" ? <RunLog among={all} /> : <TriggerList all={all} />)}
        </WhenLoaded>
      </Tabs>
    </Page>
  );
}

function TriggerList({ all }: { all: Listed[] }) {
  const [search, setSearch] = useQueryParameter("q");
  const backlogs = usePolled((signal) => api.get("/trigger-backlogs", { signal }), []).data?.items;
  const rows = all.filter(({ id, name, description, worktypeNames }) =>
    [id, name, description, worktypeNames].join(" ").toLowerCase().includes(search.trim().toLowerCase()),
  );
  const columns: Column<Listed>[] = [
    { header: t("name"), cell: ({ name }) => name, sortBy: ({ name }) => name, wide: true },
    {
      header: t("events"),
      cell: ({ events }) => events.map((each) => t(`event.${each}`)).join(", "),
      secondary: true,
    },
    { header: t("worktypes"), cell: ({ worktypeNames }) => worktypeNames, secondary: true },
    { header: t("action"), cell: (row) => t(`action.${actionOf(row)}`), secondary: true },
    {
      header: t("state"),
      cell: (row) => <Health isOff={row.enabled === false} {...backlogs?.find(({ trigger }) => trigger === row.id)} />,
    },
  ];
  if (all.length === 0) return <EmptyState icon={icon} title={t("noTriggers")} description={t("noTriggersHint")} />;
  return (
    <>
      <div className="editing-toolbar">
        <SearchInput label={t("search")} value={search} onChange={({ target }) => setSearch(target.value)} />
      </div>
      {rows.length > 0 ? (
        <Table label={t("triggers")} columns={columns} rows={rows} link={({ path }) => path} />
      ) : (
        <EmptyState icon={icon} title={t("noMatch")} />
      )}
    </>
  );
}

function Health({ isOff, dead, pending }: Partial<TriggerBacklog> & { isOff: boolean }) {
  if (dead) return <Badge tone="danger">{t("deadCount", { count: dead })}</Badge>;
  if (pending) return <Badge tone="warning">{t("pendingCount", { count: pending })}</Badge>;
  return isOff ? <Badge>{t("off")}</Badge> : <Badge tone="success">{t("on")}</Badge>;
}
