import { type MouseEvent, useRef } from "react";
import { Checkbox } from "./Choice";
import type { Column } from "./Table";
import { t } from "./texts";

export interface Selection<Row> {
  /** The rows on the screen. */
  page: readonly Row[];
  selected: readonly Row[];
  onSelect: (rows: readonly Row[]) => void;
}

interface SelectionOptions<Row> {
  nameOf: (row: Row) => string;
  /** The most rows that can be selected. */
  limit: number;
  disabled?: boolean;
}

export function withoutRows<Row extends { id: string }>(rows: readonly Row[], others: readonly Row[]): Row[] {
  return rows.filter(({ id }) => !others.some((other) => other.id === id));
}

/** Returns the column of checkboxes. With Shift, a checkbox also changes the rows since the one used before. */
export function useSelectionColumn<Row extends { id: string }>(
  { page, selected, onSelect }: Selection<Row>,
  { nameOf, limit, disabled }: SelectionOptions<Row>,
): Column<Row> {
  const anchor = useRef<string>();
  const isExtending = useRef(false);
  const ids = new Set(selected.map(({ id }) => id));
  const set = (rows: readonly Row[], isOn: boolean) => {
    const others = withoutRows(selected, rows);
    onSelect(isOn ? [...others, ...rows].slice(0, limit) : others);
  };
  const setRow = (row: Row, isOn: boolean) => {
    const ends = [row.id, anchor.current].map((wanted) => page.findIndex(({ id }) => id === wanted));
    const isRange = isExtending.current && selected.length > 0 && !ends.includes(-1);
    set(isRange ? page.slice(Math.min(...ends), Math.max(...ends) + 1) : [row], isOn);
    anchor.current = row.id;
  };
  const noteShift = ({ shiftKey }: MouseEvent) => {
    isExtending.current = shiftKey;
  };
  const checkbox = (label: string, checked: boolean, onChange: (isOn: boolean) => void) => (
    <div onClickCapture={noteShift}>
      <Checkbox hideLabel label={label} checked={checked} disabled={disabled} onChange={onChange} />
    </div>
  );
  const hasPage = page.slice(0, limit).every(({ id }) => ids.has(id));
  return {
    header: t("selectPage"),
    isSelection: true,
    headerCell: checkbox(t("selectPage"), hasPage, (isOn) => set(page, isOn)),
    cell: (row) => checkbox(t("selectRow", { name: nameOf(row) }), ids.has(row.id), (isOn) => setRow(row, isOn)),
  };
}
