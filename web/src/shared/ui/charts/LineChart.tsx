import { Chart } from "./Chart";
import { type Point, runs, type Scale } from "./geometry";
import { type ChartProps, type Series, seriesColor } from "./series";

export function LineChart(chart: ChartProps) {
  const draw = (scale: Scale, active?: number) =>
    chart.series.map((series, position) => (
      <g key={series.id} data-series={series.id} style={{ color: seriesColor(series, position) }}>
        <Line series={series} scale={scale} active={active} />
      </g>
    ));
  return <Chart chart={chart} draw={draw} />;
}

function Line({ series, scale: { x, y }, active }: { series: Series; scale: Scale; active?: number }) {
  const path = (points: Point[]) => `M${points.map(({ index, value }) => `${x(index)},${y(value)}`).join("L")}`;
  const lines = runs(series.values);
  const bands = runs(series.high ?? []).map((upper) => {
    const lower = upper.map(({ index, value }) => ({ index, value: series.low?.[index] ?? value }));
    return `${path([...upper, ...lower.reverse()])}Z`;
  });
  // A value between two gaps has no line, so it needs a dot.
  const dots = lines.flatMap((line) => line.filter(({ index }) => line.length === 1 || index === active));
  return (
    <>
      <path className="ui-chart-band" d={bands.join("")} />
      <path className="ui-chart-line" data-dashed={series.dashed} d={lines.map(path).join("")} />
      {dots.map(({ index, value }) => (
        <circle key={index} className="ui-chart-dot" cx={x(index)} cy={y(value)} r={3} fill="currentColor" />
      ))}
    </>
  );
}
