import { api, serverNow, usePolled } from "../../../shared/api";
import type { DataActionStatistics, DataActionTest } from "../../../shared/api/generated";
import { useQueryParameter } from "../../../shared/router";
import { formatDate, formatDateTime, formatNumber, formatTime } from "../../../shared/text";
import {
  Banner,
  BarChart,
  type Column,
  FigureTile,
  FigureTiles,
  Section,
  Select,
  Table,
  WhenLoaded,
} from "../../../shared/ui";
import { t } from "./texts";

type FailureKind = NonNullable<DataActionTest["failure"]>["kind"];

export const refreshMs = 10_000;
const hourMs = 3_600_000;
const periods = [24, 168, 720] as const;

const columns: Column<{ id: string; count: number }>[] = [
  { header: t("cause"), cell: ({ id }) => t(`failure.${id as FailureKind}`) },
  {
    id: "count",
    header: t("calls"),
    cell: ({ count }) => formatNumber(count),
    sortBy: ({ count }) => count,
    numeric: true,
  },
];

export const formatMilliseconds = (value: number) => t("milliseconds", { value });

export const failureCount = ({ failures }: DataActionStatistics) =>
  Object.values(failures).reduce((sum, count) => sum + count, 0);

/** An action's calls, failures and latency. */
export function Activity({ id }: { id: string }) {
  const [period, setPeriod] = useQueryParameter("hours");
  const hours = periods.find((each) => each === Number(period)) ?? periods[0];
  const loaded = usePolled(
    (signal) => api.get("/data-actions/{id}/statistics", { path: { id }, query: { hours }, signal }),
    [id, hours],
    refreshMs,
  );
  return (
    <div className="actions-activity stack">
      <Select aria-label={t("period")} value={hours} onChange={(event) => setPeriod(event.target.value)}>
        {periods.map((each) => (
          <option key={each} value={each}>
            {t(`period.${each}`)}
          </option>
        ))}
      </Select>
      <WhenLoaded result={loaded}>{(statistics) => <Figures statistics={statistics} hours={hours} />}</WhenLoaded>
    </div>
  );
}

function Figures({ statistics, hours }: { statistics: DataActionStatistics; hours: number }) {
  const { calls, pausedUntil, lastFailure, lastFailureAt } = statistics;
  const causes = Object.entries(statistics.failures).map(([id, count]) => ({ id, count }));
  return (
    <>
      {pausedUntil && <Banner tone="danger">{t("pausedUntil", { time: formatTime(pausedUntil) })}</Banner>}
      <FigureTiles>
        <FigureTile label={t("calls")} value={calls} />
        <FigureTile label={t("failures")} value={failureCount(statistics)} />
        <FigureTile label={t("median")} value={statistics.medianMilliseconds ?? null} format={formatMilliseconds} />
        <FigureTile label={t("p95")} value={statistics.p95Milliseconds ?? null} format={formatMilliseconds} />
      </FigureTiles>
      <Section title={t("overTime")} description={t(calls > 0 ? "callsAbout" : "noCalls")}>
        {calls > 0 && <BarChart stacked label={t("overTime")} {...bars(statistics, hours)} />}
      </Section>
      {causes.length > 0 && lastFailureAt && (
        <Section
          title={t("failures")}
          description={t("lastFailure", { time: formatDateTime(lastFailureAt), message: lastFailure ?? "" })}
        >
          <Table label={t("failures")} columns={columns} rows={causes} sort="-count" />
        </Section>
      )}
    </>
  );
}

/** Returns a bar for each hour of a day, or for each day of a longer period. */
function bars(statistics: DataActionStatistics, hours: number) {
  const label = (time: string | number) => (hours > 24 ? formatDate(time) : formatTime(time));
  const current = Math.floor(serverNow() / hourMs);
  const categories = [
    ...new Set(Array.from({ length: hours }, (_, index) => label((current - hours + 1 + index) * hourMs))),
  ];
  const counts = (statistics.hours ?? []).map(({ start, calls, failures }) => ({
    bar: label(start),
    succeeded: calls - failures,
    failed: failures,
  }));
  const series = (["succeeded", "failed"] as const).map((id) => ({
    id,
    label: t(id),
    color: id === "failed" ? 2 : 0,
    values: categories.map((bar) => counts.reduce((sum, each) => sum + (each.bar === bar ? each[id] : 0), 0)),
  }));
  return { categories, series };
}
