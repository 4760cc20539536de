import historyIcon from "icons/clock-history.svg";
import { ApiError, api, serverNow, useLoad } from "../../../../shared/api";
import type { AdherenceHistory } from "../../../../shared/api/generated";
import { type Listed, readLists } from "../../../../shared/editing";
import { fromSearch, usePath, useQueryParameter, useSearch, withSearch } from "../../../../shared/router";
import { formatDateTime, formatDay, formatLength, formatPercent } from "../../../../shared/text";
import {
  Badge,
  type Column,
  calendarDay,
  EmptyState,
  FigureTile,
  FigureTiles,
  numberColumn,
  PeriodPicker,
  percentColumn,
  Report,
  resolvePeriod,
  Section,
  Table,
  usePeriod,
  WhenLoaded,
} from "../../../../shared/ui";
import { Chooser } from "../filters";
import { t as area } from "../texts";
import { TeamPage, type TeamProps } from "./TeamPage";
import { statusName, t } from "./texts";
import { type Total, totalOf, totalsBy } from "./totals";

const [mostDays, mostExceptions] = [62, 100];

const length = (seconds: number) => formatLength(Math.round(seconds / 60));

export function HistoryPage() {
  return <TeamPage title={area("adherenceHistory")} Content={History} />;
}

function History({ team, timeZone, chooser }: TeamProps) {
  const { period, setPeriod } = usePeriod();
  const [agent, setAgent] = useQueryParameter("agent");
  const read = async (signal: AbortSignal) => {
    const { from = "", to = "" } = resolvePeriod(period, serverNow(), timeZone) ?? {};
    const [first, last] = [calendarDay(Date.parse(from), timeZone), calendarDay(Date.parse(to) - 1, timeZone)];
    const days = (Date.parse(last) - Date.parse(first)) / 86_400_000 + 1;
    if (days > mostDays) throw new ApiError(400, { detail: t("tooLong", { days: mostDays }) });
    const query = { from: first, days, agent: agent || undefined };
    return api.get("/management-units/{id}/adherence-history", { path: { id: team.id }, query, signal });
  };
  const loaded = useLoad(read, [team.id, period, agent]);
  const everyone = useLoad((signal) => readLists<{ agents?: Listed[] }>(["agents"], signal), []).data?.agents ?? [];
  const members = new Set(team.agents);
  const agents = everyone.filter(({ id }) => members.has(id));
  const filters = (
    <>
      {chooser}
      <PeriodPicker value={period} onChange={setPeriod} timeZone={timeZone} />
      {agents.length > 0 && (
        <Chooser label={t("agent")} all={t("allAgents")} items={agents} value={agent} onChange={setAgent} />
      )}
    </>
  );
  return (
    <Report filters={filters}>
      <WhenLoaded result={loaded}>{(history) => <Figures history={history} isOneAgent={!!agent} />}</WhenLoaded>
    </Report>
  );
}

function Figures({ history, isOneAgent }: { history: AdherenceHistory; isOneAgent: boolean }) {
  const { days, names, targetPercent } = history;
  const [path, search] = [usePath(), fromSearch(useSearch())];
  if (days.length === 0)
    return <EmptyState icon={historyIcon} title={t("noHistory")} description={t("noHistoryAbout")} />;
  const total = totalOf(days);
  const rows = totalsBy(isOneAgent ? "date" : "agent", days);
  const nameOf = (id: string) => names[id] ?? id;
  const columns: Column<Total & { id: string }>[] = [
    isOneAgent
      ? { header: t("day"), cell: ({ id }) => formatDay(id), sortBy: ({ id }) => id }
      : { header: t("agent"), cell: ({ id }) => nameOf(id), sortBy: ({ id }) => nameOf(id) },
    {
      ...percentColumn<Total>(t("adherence"), ({ adherence }) => adherence),
      cell: ({ adherence }) =>
        adherence === null ? (
          "–"
        ) : (
          <>
            {adherence < targetPercent && <Badge tone="warning">{t("below")}</Badge>} {formatPercent(adherence)}
          </>
        ),
    },
    percentColumn(t("conformance"), ({ conformance }) => conformance),
    { ...numberColumn<Total>(t("scheduledTime"), ({ scheduled }) => scheduled, length), secondary: true },
    numberColumn(t("exceptions"), ({ exceptions }) => exceptions.length),
  ];
  const title = t(isOneAgent ? "days" : "agents");
  return (
    <>
      <FigureTiles>
        <FigureTile
          label={t("adherence")}
          hint={t("adherenceHint")}
          value={total.adherence}
          format={formatPercent}
          thresholds={{ direction: "below", warning: targetPercent }}
          note={t("target", { value: formatPercent(targetPercent) })}
        />
        <FigureTile
          label={t("conformance")}
          hint={t("conformanceHint")}
          value={total.conformance}
          format={formatPercent}
        />
        <FigureTile label={t("scheduledTime")} value={total.scheduled} format={length} />
        <FigureTile label={t("exceptions")} value={total.exceptions.length} />
      </FigureTiles>
      <Section title={title}>
        <Table
          key={title}
          label={title}
          columns={columns}
          rows={rows}
          sort={t(isOneAgent ? "day" : "adherence")}
          link={isOneAgent ? undefined : ({ id }) => withSearch(path, { ...search, agent: id })}
          scrolls
        />
      </Section>
      <Exceptions exceptions={total.exceptions} nameOf={nameOf} timeZone={history.timeZone} />
    </>
  );
}

interface ExceptionsProps {
  exceptions: Total["exceptions"];
  nameOf: (agent: string) => string;
  timeZone: string;
}

function Exceptions({ exceptions, nameOf, timeZone }: ExceptionsProps) {
  const columns: Column<Total["exceptions"][number]>[] = [
    { header: t("start"), cell: ({ start }) => formatDateTime(start, timeZone) },
    { header: t("agent"), cell: ({ agent }) => nameOf(agent) },
    { header: t("scheduled"), cell: ({ scheduled }) => scheduled ?? t("noShift") },
    { header: t("actual"), cell: ({ actual }) => statusName(actual) },
    numberColumn(t("length"), ({ start, end }) => (Date.parse(end) - Date.parse(start)) / 1000, length),
  ];
  const newest = [...exceptions].sort((a, b) => b.start.localeCompare(a.start)).slice(0, mostExceptions);
  return (
    <Section title={t("exceptions")} description={t(newest.length > 0 ? "exceptionsAbout" : "noExceptions")}>
      {newest.length > 0 && <Table label={t("exceptions")} columns={columns} rows={newest} scrolls />}
      {exceptions.length > newest.length && (
        <p className="muted">{t("moreExceptions", { count: exceptions.length - newest.length })}</p>
      )}
    </Section>
  );
}
