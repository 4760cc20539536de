import icon from "icons/clipboard-check.svg";
import { useLoad, useSession } from "../../../../shared/api";
import type { EvaluationSummary } from "../../../../shared/api/generated";
import { type Listed, readLists } from "../../../../shared/editing";
import { matchPath, type SearchParameters, usePath, useQueryParameter } from "../../../../shared/router";
import { formatDate } from "../../../../shared/text";
import { type Column, EmptyState, Icon, mediumOf, Page, PolledPages, Table, Tabs } from "../../../../shared/ui";
import { ListFilters, useListFilters } from "../ListFilters";
import { formatScore } from "../sheet/Sheet";
import { EvaluationPage } from "./EvaluationPage";
import { StateBadge, stateTones } from "./StateBadge";
import { t } from "./texts";

type View = "open" | "mine" | "all" | "own";
type Row = Omit<EvaluationSummary, "id"> & { id: string };
type References = Partial<Record<"evaluation-forms" | "evaluators" | "agents", Listed[]>>;

const states = (Object.keys(stateTones) as EvaluationSummary["state"][]).map((id) => ({ id, name: t(`state.${id}`) }));

export function EvaluationsPage() {
  const id = matchPath("/quality/evaluations/{id}", usePath())?.id;
  return id ? <EvaluationPage key={id} id={id} /> : <Dashboard />;
}

function Dashboard() {
  const { user, permissions } = useSession();
  const [given, setView] = useQueryParameter("view");
  const needs = { open: "evaluations.score", mine: "evaluations.score", all: "quality.review", own: "evaluations.own" };
  const views = (Object.keys(needs) as View[]).filter((each) => permissions.includes(needs[each]));
  const view = views.find((each) => each === given) ?? views[0] ?? "own";
  const filters = {
    open: { evaluator: user.id, state: "open" },
    mine: { evaluator: user.id },
    own: { agent: user.id },
  };
  const list = view === "all" ? <All /> : <List key={view} view={view} filters={filters[view]} />;
  return (
    <Page title={t("evaluations")}>
      {views.length > 1 ? (
        <Tabs
          label={t("views")}
          tabs={views.map((id) => ({ id, label: t(`view.${id}`) }))}
          selected={view}
          onSelect={setView}
        >
          {list}
        </Tabs>
      ) : (
        list
      )}
    </Page>
  );
}

function All() {
  const { data } = useLoad((signal) => readLists<References>(["evaluation-forms", "evaluators", "agents"], signal), []);
  const filters = [
    { name: "state", label: t("state"), all: t("allStates"), options: states },
    { name: "form", label: t("form"), all: t("allForms"), options: data?.["evaluation-forms"] },
    { name: "agent", label: t("agent"), all: t("allAgents"), options: data?.agents },
    { name: "evaluator", label: t("evaluator"), all: t("allEvaluators"), options: data?.evaluators },
  ];
  return (
    <>
      <ListFilters filters={filters} />
      <List view="all" filters={useListFilters(filters.map(({ name }) => name))} />
    </>
  );
}

function columnsOf(view: View): Column<Row>[] {
  const form = ({ formName, calibration, mediaType }: Row) => (
    <span className="row" title={mediumOf(mediaType).label}>
      <Icon icon={mediumOf(mediaType).icon} />
      <span className="truncate">{calibration ? t("calibrationOf", { form: formName }) : formName}</span>
    </span>
  );
  const all: (Column<Row> | false)[] = [
    view !== "own" && { header: t("agent"), cell: (row) => row.agentName },
    { header: t("form"), cell: form, secondary: view !== "own" },
    (view === "all" || view === "own") && { header: t("evaluator"), cell: (row) => row.evaluatorName, secondary: true },
    view === "own"
      ? { header: t("releasedAt"), cell: (row) => formatDate(row.releasedAt ?? row.assignedAt), secondary: true }
      : { header: t("assignedAt"), cell: (row) => formatDate(row.assignedAt), secondary: true },
    { header: t("state"), cell: (row) => <StateBadge {...row} /> },
    { header: t("score"), cell: (row) => formatScore(row.score), numeric: true },
  ];
  return all.flatMap((column) => column || []);
}

function List({ view, filters }: { view: View; filters: SearchParameters }) {
  const empty = <EmptyState icon={icon} title={t(`empty.${view}`)} description={t(`empty.${view}.hint`)} />;
  return (
    <PolledPages<EvaluationSummary> path="/evaluations" filters={filters} empty={empty}>
      {(items) => (
        <Table
          label={t("evaluations")}
          columns={columnsOf(view)}
          rows={items.map((each) => ({ ...each, id: String(each.id) }))}
          link={({ id }) => `/quality/evaluations/${id}`}
        />
      )}
    </PolledPages>
  );
}
