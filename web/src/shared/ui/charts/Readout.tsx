import { t } from "../texts";
import { type ChartProps, type Series, seriesColor, unitFormats } from "./series";

/** Returns a series' value in one category as text, with its spread. */
export function describeValue(chart: ChartProps, series: Series, index: number): string {
  const format = chart.format ?? unitFormats[chart.unit ?? "count"];
  const [value = null, low = null, high = null] = [series.values[index], series.low?.[index], series.high?.[index]];
  if (value === null) return t("noData");
  if (low === null || high === null || low === high) return format(value);
  return t("spread", { value: format(value), low: format(low), high: format(high) });
}

export function Swatch({ color, dashed }: { color: string; dashed?: boolean }) {
  return <span className="ui-chart-swatch" data-dashed={dashed} style={{ color }} />;
}

/** The values of the category under the pointer, on the side of it that has more space. */
export function Readout({ chart, index, x, width }: { chart: ChartProps; index: number; x: number; width: number }) {
  return (
    <div className="ui-chart-readout" style={x < width / 2 ? { left: x + 16 } : { right: width - x + 16 }}>
      <strong>{chart.categories[index]}</strong>
      {chart.series.map((series, position) => (
        <div key={series.id} className="row">
          <Swatch color={seriesColor(series, position)} dashed={series.dashed} />
          <span className="muted truncate">{series.label}</span>
          <strong>{describeValue(chart, series, index)}</strong>
        </div>
      ))}
    </div>
  );
}
