import type { MouseEvent } from "react";
import { formatNumber, formatPercent } from "../../text";
import { t } from "../texts";
import { Swatch } from "./Readout";
import { type Series, seriesColor } from "./series";
import "./PieChart.css";

export type Slice = Pick<Series, "id" | "label" | "color" | "dashed"> & { value: number };

interface PieChartProps {
  label: string;
  slices: readonly Slice[];
  /** The diameter in pixels. */
  size?: number;
  /** Called with a slice's id after a click, a right click or Enter. */
  onSelect?: (id: string) => void;
}

/** Shares of a whole. The legend states every value, and serves the keyboard. */
export function PieChart({ label, slices, size = 200, onSelect }: PieChartProps) {
  let total = 0;
  const shown = slices.flatMap((slice, position) => {
    total += slice.value;
    return slice.value > 0 ? [{ ...slice, start: total - slice.value, paint: seriesColor(slice, position) }] : [];
  });
  if (total === 0) {
    return (
      <figure className="ui-chart-empty muted" aria-label={label} style={{ height: size }}>
        {t("noData")}
      </figure>
    );
  }
  const selecting = (id: string) => {
    const select = (event: MouseEvent) => {
      event.preventDefault();
      onSelect?.(id);
    };
    return onSelect && { onClick: select, onContextMenu: select };
  };
  const Entry = onSelect ? "button" : "div";
  return (
    <figure className="ui-pie" aria-label={label} data-selectable={!!onSelect}>
      <svg width={size} height={size} viewBox="-100 -100 200 200" aria-hidden="true">
        {shown.map(({ id, label, start, value, paint, dashed }) => (
          <path key={id} d={sector(start / total, value / total)} fill={paint} data-dashed={dashed} {...selecting(id)}>
            <title>{label}</title>
          </path>
        ))}
      </svg>
      <ul>
        {shown.map(({ id, label, value, paint, dashed }) => (
          <li key={id}>
            <Entry className="ui-pie-entry row" {...selecting(id)}>
              <Swatch color={paint} dashed={dashed} />
              <span className="truncate">{label}</span> <strong>{formatNumber(value)}</strong>{" "}
              <span className="muted">{formatPercent((100 * value) / total)}</span>
            </Entry>
          </li>
        ))}
      </ul>
    </figure>
  );
}

/** Takes fractions of a turn. It draws two arcs, because a single one cannot be a whole circle. */
function sector(start: number, share: number): string {
  const points = [start, start + share / 2, start + share]
    .map((turn) => turn * 2 * Math.PI)
    .map((angle) => `${100 * Math.sin(angle)},${-100 * Math.cos(angle)}`);
  return `M${share < 1 ? "0,0L" : ""}${points.join("A100,100 0 0 1 ")}Z`;
}
