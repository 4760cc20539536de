import { BarChart, PieChart, type Slice } from "../../../../shared/ui";
import type { ChartType } from "./Card";

interface TotalsProps {
  label: string;
  type?: ChartType;
  /** The name of what is counted. */
  measure: string;
  slices: readonly Slice[];
  onSelect: (id?: string) => void;
}

/** One number for each topic or platform, as a pie or as bars. */
export function Totals({ type, measure, ...chart }: TotalsProps) {
  if (type === "pie") return <PieChart {...chart} />;
  const { label, slices, onSelect } = chart;
  return (
    <BarChart
      label={label}
      categories={slices.map((slice) => slice.label)}
      series={[{ id: "total", label: measure, values: slices.map(({ value }) => value) }]}
      onSelect={(index) => onSelect(slices[index]?.id)}
      selectsOnRightClick
    />
  );
}
