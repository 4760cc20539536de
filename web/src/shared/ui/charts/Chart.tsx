import tableIcon from "icons/table.svg";
import { useState } from "react";
import { IconButton } from "../Button";
import { type Column, Table } from "../Table";
import { t } from "../texts";
import { Plot, type PlotProps } from "./Plot";
import { describeValue, Swatch } from "./Readout";
import { type ChartProps, seriesColor, unitFormats } from "./series";
import "./Chart.css";

/** The frame of every chart: its legend, and the picture or the same data as a table. */
export function Chart({ chart, ...plot }: Omit<PlotProps, "chart"> & { chart: ChartProps }) {
  const { label, series, markers = [], height = 220, unit = "count", format = unitFormats[unit] } = chart;
  const [showsTable, setShowsTable] = useState(false);
  if (series.every(({ values }) => values.every((value) => value === null))) {
    return (
      <figure className="ui-chart-empty muted" aria-label={label} style={{ height }}>
        {t("noData")}
      </figure>
    );
  }
  return (
    <figure className="ui-chart" aria-label={label}>
      {showsTable ? <DataTable chart={chart} height={height} /> : <Plot chart={{ ...chart, height }} {...plot} />}
      <div className="row">
        <ul className="ui-chart-legend">
          {series.map((one, position) => (
            <li key={one.id} className="row">
              <Swatch color={seriesColor(one, position)} dashed={one.dashed} />
              <span className="truncate">{one.label}</span>
            </li>
          ))}
          {markers.map((marker) => (
            <li key={marker.label} className="row" data-tone={marker.tone}>
              <Swatch color="var(--tone-solid)" dashed /> {marker.label} {format(marker.value)}
            </li>
          ))}
        </ul>
        <IconButton
          size="small"
          icon={tableIcon}
          label={t("showAsTable")}
          aria-pressed={showsTable}
          onClick={() => setShowsTable(!showsTable)}
        />
      </div>
    </figure>
  );
}

function DataTable({ chart, height }: { chart: ChartProps; height: number }) {
  const columns: Column<{ index: number }>[] = [
    { header: chart.label, cell: ({ index }) => chart.categories[index] },
    ...chart.series.map((series) => ({
      id: `series-${series.id}`,
      header: series.label,
      numeric: true,
      cell: ({ index }: { index: number }) => describeValue(chart, series, index),
    })),
  ];
  const rows = chart.categories.map((_, index) => ({ id: String(index), index }));
  return (
    <div className="ui-chart-table" style={{ height }}>
      <Table label={chart.label} columns={columns} rows={rows} scrolls />
    </div>
  );
}
