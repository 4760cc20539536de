import { useMemo } from "react";
import type { ReportColumn, ReportPage, ReportQuery } from "../../../../shared/api/generated";
import { navigate } from "../../../../shared/router";
import { BarChart, type ChartProps, chartColorCount, LineChart } from "../../../../shared/ui";
import type { Dimension } from "../context";
import { drillDownPath } from "../model/address";
import { cellText, isMetric, type Row, scaleOf, unitOf } from "../model/columns";
import { intervalLabel, intervalStarts, intervalTicks } from "../model/intervals";
import { zoneOf } from "../model/query";
import { t } from "../texts";

export interface Result {
  query: ReportQuery;
  page: ReportPage;
}

interface ReportChartProps extends Result, Pick<ChartProps, "label" | "height" | "markers"> {
  display: "line" | "bar";
  dimensions: readonly Dimension[];
  metrics: readonly ReportColumn[];
}

const mostCategories = 20;

/** Draws a result over time if it has an interval, with a series for each group; otherwise it compares the groups. */
export function ReportChart({ query, page, display, dimensions, metrics, ...chart }: ReportChartProps) {
  const { interval } = query;
  const { groups, ...axis } = useMemo(() => arrange(page, interval, dimensions), [page, interval, dimensions]);
  const [metric] = metrics;
  if (!metric) return null;
  // There is one axis, so all series need the unit of the first.
  const drawn = metrics.filter(({ type }) => type === metric.type);
  const size = ({ rows }: Group) => rows.reduce((sum, row) => sum + (row?.numbers[metric.id] ?? 0), 0);
  const series = [...groups]
    .sort((a, b) => size(b) - size(a))
    .flatMap(({ id, name, rows }) =>
      drawn.map((column) => ({
        id: `${id} ${column.id}`,
        label: name && drawn.length > 1 ? `${name}: ${column.title}` : name || column.title,
        values: rows.map((row) => {
          const value = row?.numbers[column.id];
          return value === undefined ? null : value * scaleOf(column);
        }),
      })),
    );
  const drillDown = (index: number) => {
    const key = groups.find(({ rows }) => rows[index])?.rows[index]?.key;
    if (key) navigate(drillDownPath(query, metric.id, key.interval ? { interval: key.interval } : key));
  };
  const isPartial =
    page.nextCursor ||
    drawn.length < metrics.length ||
    series.length > chartColorCount ||
    (!interval && page.rows.length > mostCategories);
  const Chart = display === "line" ? LineChart : BarChart;
  return (
    <>
      <Chart
        {...chart}
        {...axis}
        unit={unitOf(metric)}
        series={series.slice(0, chartColorCount)}
        onSelect={metric.canDrillDown ? drillDown : undefined}
      />
      {isPartial && <small className="muted">{t("partialChart")}</small>}
    </>
  );
}

interface Group {
  id: string;
  name: string;
  /** One for each category. */
  rows: (Row | undefined)[];
}

function arrange(
  page: ReportPage,
  interval: ReportQuery["interval"],
  dimensions: readonly Dimension[],
): { categories: string[]; ticks?: string[]; groups: Group[] } {
  const timeZone = zoneOf(page);
  const grouping = page.columns.filter((column) => !isMetric(column) && column.id !== "interval");
  const nameOf = (row: Row) => grouping.map((column) => cellText(row, column, dimensions, timeZone)).join(" · ");
  if (!interval) {
    const rows = page.rows.slice(0, mostCategories);
    return { categories: rows.map((row) => nameOf(row) || t("total")), groups: [{ id: "", name: "", rows }] };
  }
  const starts = intervalStarts({ ...page, timeZone }, interval);
  const groups = new Map<string, Group>();
  for (const row of page.rows) {
    const id = JSON.stringify(grouping.map((column) => row.key[column.id]));
    const group: Group = groups.get(id) ?? { id, name: nameOf(row), rows: starts.map(() => undefined) };
    group.rows[starts.indexOf(Date.parse(row.key.interval ?? ""))] = row;
    groups.set(id, group);
  }
  return {
    categories: starts.map((start) => intervalLabel(start, interval, timeZone)),
    ticks: intervalTicks(starts, interval, timeZone),
    groups: [...groups.values()],
  };
}
