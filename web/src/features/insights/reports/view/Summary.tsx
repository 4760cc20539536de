import { useState } from "react";
import { type Loaded, useLoad } from "../../../../shared/api";
import type { ReportColumn, ReportPage, ReportQuery } from "../../../../shared/api/generated";
import { FigureTile, FigureTiles, Select, WhenLoaded } from "../../../../shared/ui";
import { mostRows, runQuery, type View } from "../context";
import { drillDownPath } from "../model/address";
import { definitionOf, formatMetric, isMetric } from "../model/columns";
import { trendOf } from "../model/query";
import { t } from "../texts";
import { ReportChart, type Result } from "./ReportChart";

const mostTiles = 5;

/** Returns the properties of a `FigureTile` that shows a metric's total. */
export function totalFigure(query: ReportQuery, page: ReportPage, metric: ReportColumn) {
  return {
    label: metric.title,
    value: page.hasData ? (page.totals[metric.id] ?? null) : null,
    format: (value: number) => formatMetric(metric, value),
    hint: definitionOf(metric),
    to: metric.canDrillDown && page.totals[metric.id] ? drillDownPath(query, metric.id) : undefined,
  };
}

/** The totals of the first columns, and two of the columns over time. A new `round` loads them again. */
export function Summary({ view, query, page, round }: Result & { view: View; round: number }) {
  const metrics = page.columns.filter(isMetric);
  const overTime = trendOf(query);
  const trend = useLoad(
    async (signal) => ({ query: overTime, page: await runQuery({ ...overTime, limit: mostRows }, signal) }),
    [overTime, round],
    { keepPrevious: true },
  );
  const [first, ...others] = metrics;
  const second =
    others.find(({ id }) => id === "serviceLevel") ?? others.find(({ type }) => type !== "count") ?? others[0];
  const shared = { view, metrics, trend };
  return (
    <>
      <FigureTiles>
        {metrics.slice(0, mostTiles).map((metric) => (
          <FigureTile key={metric.id} {...totalFigure(query, page, metric)} />
        ))}
      </FigureTiles>
      <div className="reports-columns">
        {first && <Trend label={t("firstChart")} initial={first} {...shared} />}
        {second && <Trend label={t("secondChart")} initial={second} {...shared} />}
      </div>
    </>
  );
}

interface TrendProps {
  label: string;
  view: View;
  metrics: ReportColumn[];
  initial: ReportColumn;
  trend: Loaded<Result>;
}

function Trend({ label, view, metrics, initial, trend }: TrendProps) {
  const [chosen, setChosen] = useState("");
  const metric = metrics.find(({ id }) => id === chosen) ?? initial;
  return (
    <div className="reports-card reports-chart reports-trend">
      <Select aria-label={label} value={metric.id} onChange={({ target }) => setChosen(target.value)}>
        {metrics.map(({ id, title }) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
      </Select>
      <WhenLoaded result={trend}>
        {(result) => (
          <ReportChart
            label={t("overTime", { metric: metric.title })}
            display={metric.type === "count" ? "bar" : "line"}
            dimensions={view.dimensions}
            metrics={[metric]}
            height={150}
            {...result}
          />
        )}
      </WhenLoaded>
    </div>
  );
}
