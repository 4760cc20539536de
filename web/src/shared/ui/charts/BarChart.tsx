import { Chart } from "./Chart";
import { runs, type Scale } from "./geometry";
import { type ChartProps, seriesColor } from "./series";

const widestBar = 40;

/** Bars side by side with whiskers for their spread, or `stacked`, which needs values that are not negative. */
export function BarChart({ stacked, ...chart }: ChartProps & { stacked?: boolean }) {
  const base = (position: number, index: number) =>
    stacked ? chart.series.slice(0, position).reduce((sum, { values }) => sum + (values[index] ?? 0), 0) : 0;
  const draw = ({ x, y, slot }: Scale) => {
    const count = stacked ? 1 : chart.series.length;
    const width = Math.min(widestBar, (slot * 0.76) / count);
    return chart.series.map((series, position) =>
      runs(series.values)
        .flat()
        .map(({ index, value }) => {
          const centre = x(index) + (stacked ? 0 : (position - (count - 1) / 2) * width);
          const [start, end] = [y(base(position, index)), y(base(position, index) + value)];
          const [low, high] = [y(series.low?.[index] ?? value), y(series.high?.[index] ?? value)];
          return (
            <g key={`${series.id} ${index}`} data-series={series.id} style={{ color: seriesColor(series, position) }}>
              <rect
                className="ui-chart-bar"
                data-dashed={series.dashed}
                x={centre - width * 0.45}
                y={Math.min(start, end)}
                width={width * 0.9}
                height={Math.abs(start - end)}
                rx={stacked ? 0 : 1.5}
              />
              {!stacked && low !== high && (
                <path className="ui-chart-whisker" d={`M${centre - 3},${low}h6m-3,0V${high}m-3,0h6`} />
              )}
            </g>
          );
        }),
    );
  };
  return (
    <Chart chart={chart} extent={chart.categories.map((_, index) => base(chart.series.length, index))} draw={draw} />
  );
}
