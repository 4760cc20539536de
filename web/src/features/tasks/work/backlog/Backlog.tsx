import emptyIcon from "icons/check2-circle.svg";
import { api, usePolled } from "../../../../shared/api";
import { navigate, useQueryParameter } from "../../../../shared/router";
import { formatPercent } from "../../../../shared/text";
import { BarChart, EmptyState, FigureTile, FigureTiles, Section, Table, Tabs } from "../../../../shared/ui";
import { riskLabel, risks } from "../../../../shared/workitem";
import { divisionsOf, nameIn, useDirectory } from "../directory";
import { NamedSelect } from "../NamedSelect";
import { Polled, pollMs } from "../Polled";
import { type ListParameters, listPath } from "../paths";
import { t } from "../texts";
import { countColumn, nameColumn, type Summary, urgencyColumns } from "./counts";

const groupings = ["worktype", "queue", "workbin", "status", "assignee"] as const;
const riskColors = { onTrack: 1, atRisk: 2, breached: 3, overdue: 0 };

interface PartProps {
  summary: Summary;
  scope: ListParameters;
}

/** The open items by SLA risk, age and group. Each figure opens its items in the task list. */
export function Backlog() {
  const directory = useDirectory();
  const [division, setDivision] = useQueryParameter("division");
  const [worktype, setWorktype] = useQueryParameter("worktype");
  const [queue, setQueue] = useQueryParameter("queue");
  const [chosen, setGrouping] = useQueryParameter("groupBy");
  const groupBy = groupings.find((each) => each === chosen) ?? "worktype";
  const scope = { division, worktype, queue };
  const query = { ...scope, groupBy };
  const result = usePolled((signal) => api.get("/workitems/summary", { query, signal }), [query], pollMs, {
    keepPrevious: true,
  });
  const tabs = groupings.map((id) => ({ id, label: t(`by.${id}`) }));
  return (
    <>
      <div className="tasks-toolbar row">
        <NamedSelect
          label={t("division")}
          none={t("allDivisions")}
          options={divisionsOf(directory)}
          value={division}
          onChange={setDivision}
        />
        <NamedSelect
          label={t("worktype")}
          none={t("allWorktypes")}
          options={directory.worktype}
          value={worktype}
          onChange={setWorktype}
        />
        <NamedSelect
          label={t("queue")}
          none={t("allQueues")}
          options={directory.queue}
          value={queue}
          onChange={setQueue}
        />
      </div>
      <Polled result={result}>
        {(summary) =>
          summary.total.count === 0 ? (
            <EmptyState icon={emptyIcon} title={t("noBacklog")} description={t("noItemsHint")} />
          ) : (
            <>
              <div className="tasks-backlog stack">
                <Totals summary={summary} scope={scope} />
                <Ages summary={summary} scope={scope} />
              </div>
              <Tabs label={t("grouping")} tabs={tabs} selected={groupBy} onSelect={setGrouping}>
                <Groups summary={summary} scope={scope} groupBy={groupBy} />
              </Tabs>
            </>
          )
        }
      </Polled>
    </>
  );
}

function Totals({ summary: { total }, scope }: PartProps) {
  return (
    <FigureTiles>
      <FigureTile
        label={t("open")}
        value={total.count}
        note={t("unassignedCount", { count: total.unassigned })}
        to={listPath(scope)}
      />
      {risks.map((slaRisk) => (
        <FigureTile
          key={slaRisk}
          label={riskLabel(slaRisk)}
          hint={t(`risk.${slaRisk}`)}
          value={total.slaRisk[slaRisk]}
          note={formatPercent((100 * total.slaRisk[slaRisk]) / total.count)}
          to={listPath({ ...scope, slaRisk })}
        />
      ))}
    </FigureTiles>
  );
}

const age = (seconds: number) =>
  seconds < 86_400 ? t("hours", { count: seconds / 3600 }) : t("days", { count: seconds / 86_400 });

function bandLabel({ fromSeconds, toSeconds }: Summary["ageBands"][number]): string {
  if (!toSeconds) return t("over", { age: age(fromSeconds) });
  return fromSeconds
    ? t("between", { from: age(fromSeconds), to: age(toSeconds) })
    : t("under", { age: age(toSeconds) });
}

function Ages({ summary: { asOf, ageBands, total }, scope }: PartProps) {
  const ago = (seconds?: number | null) => (seconds ? new Date(Date.parse(asOf) - seconds * 1000).toISOString() : "");
  const open = (index: number) => {
    const band = ageBands[index];
    navigate(
      listPath({
        ...scope,
        createdFrom: ago(band?.toSeconds),
        createdBefore: ago(band?.fromSeconds),
        sort: "createdAt",
      }),
    );
  };
  const series = risks.map((id) => ({
    id,
    label: riskLabel(id),
    values: total.agesByRisk?.[id] ?? [],
    color: riskColors[id],
  }));
  return (
    <Section title={t("byAge")} description={t("byAgeHint")}>
      <BarChart
        stacked
        label={t("byAge")}
        height={180}
        categories={ageBands.map(bandLabel)}
        series={series}
        onSelect={open}
      />
    </Section>
  );
}

function Groups({ summary, scope, groupBy }: PartProps & { groupBy: (typeof groupings)[number] }) {
  const directory = useDirectory();
  const rows = summary.groups[groupBy]?.map((counts) => {
    const id = counts.id ?? "";
    return {
      id,
      name: groupBy === "status" ? id : nameIn(directory[groupBy], id),
      filter: { ...scope, [groupBy]: id },
      counts,
    };
  });
  if (rows?.length === 0) return <p className="tasks-backlog muted">{t("noGroups")}</p>;
  const columns = [
    nameColumn(t(groupBy)),
    countColumn(t("open"), ({ count }) => count),
    countColumn(t("unassigned"), ({ unassigned }) => unassigned, { unassigned: "true" }),
    ...urgencyColumns,
  ];
  return <Table label={t(`by.${groupBy}`)} columns={columns} rows={rows ?? []} scrolls />;
}
