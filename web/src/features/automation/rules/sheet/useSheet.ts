import { useRef, useState } from "react";
import type { History } from "../../../../shared/editing";
import { toast } from "../../../../shared/ui";
import type { Row, TableDocument } from "../model";
import { formatCells, parseCells } from "./clipboard";
import { cellsOf, makeRow, maxRows, moved, pasteBounds, readCells, spliced, widthOf, writeCells } from "./edits";
import { boundsOf, type Cell, clamp, only, type Selection } from "./selection";
import { t } from "./texts";

export type SheetState = ReturnType<typeof useSheet>;

/** Holds a sheet's selection, with the operations on it. An editable sheet ends with a blank row that adds a rule. */
export function useSheet({ value: table, change }: History<TableDocument>, canEdit: boolean) {
  const element = useRef<HTMLTableElement>(null);
  const [requested, select] = useState<Selection>(only({ row: 0, column: 0 }));
  const { rows } = table;
  const last = { row: canEdit && rows.length < maxRows ? rows.length : rows.length - 1, column: widthOf(table) - 1 };
  const selection = { active: clamp(requested.active, last), corner: clamp(requested.corner, last) };
  const bounds = boundsOf(selection);
  const selectedRows = rows.slice(bounds.top, bounds.bottom + 1);

  const apply = (next: TableDocument, group?: string) => {
    if (next.rows.length > maxRows) toast(t("tooManyRows", { limit: maxRows }), "danger");
    else if (canEdit) change(next, group);
  };
  const insert = (at: number, added: Row[]) => {
    apply({ ...table, rows: spliced(rows, at, 0, added) });
    select(only({ row: at, column: 0 }));
  };
  const paste = (text: string) => {
    const lines = withoutHeader(parseCells(text), table, bounds.left);
    const target = pasteBounds(bounds, lines);
    if (target.bottom >= maxRows) return toast(t("tooManyRows", { limit: maxRows }), "danger");
    if (target.right > last.column) return toast(t("tooWide", { count: target.right - last.column }), "danger");
    apply(writeCells(table, target, lines));
    select({ active: { row: target.top, column: target.left }, corner: { row: target.bottom, column: target.right } });
  };
  const moveRows = (by: number, group?: string) => {
    const to = bounds.top + by;
    if (to < 0 || to + selectedRows.length > rows.length || selectedRows.length === 0) return;
    apply({ ...table, rows: moved(rows, bounds.top, to, selectedRows.length) }, group);
    const shift = (cell: Cell) => ({ ...cell, row: Math.min(cell.row, rows.length - 1) + by });
    select({ active: shift(selection.active), corner: shift(selection.corner) });
  };
  const operations = {
    paste,
    moveRows,
    focus: () => element.current?.focus({ preventScroll: true }),
    copy: () => formatCells(readCells(table, bounds)),
    write: (cell: Cell, text: string) => apply(writeCells(table, boundsOf(only(cell)), [[text]])),
    clear: () => apply(writeCells(table, bounds, [[""]])),
    fillDown: () => {
      const source = bounds.top === bounds.bottom ? Math.max(0, bounds.top - 1) : bounds.top;
      apply(writeCells(table, bounds, readCells(table, { ...bounds, top: source, bottom: source })));
    },
    insertRow: (isBelow: boolean) => insert(bounds.top + (isBelow ? selectedRows.length : 0), [makeRow(table, [])]),
    duplicateRows: () =>
      insert(
        bounds.top + selectedRows.length,
        selectedRows.map((row) => makeRow(table, cellsOf(row))),
      ),
    deleteRows: () => {
      apply({ ...table, rows: spliced(rows, bounds.top, selectedRows.length) });
      select(only({ row: bounds.top, column: bounds.left }));
    },
  };
  return { table, canEdit, element, last, requested, selection, bounds, selectedRows, select, ...operations };
}

/** Drops a first line that repeats the names of the columns. */
function withoutHeader(lines: string[][], { inputs, outputs }: TableDocument, left: number): string[][] {
  const names = [...[...inputs, ...outputs].map(({ attribute }) => attribute), t("note")].slice(left);
  const isHeader = lines[0]?.every((cell, index) => cell.trim().toLowerCase() === names[index]?.toLowerCase());
  return isHeader && lines.length > 1 ? lines.slice(1) : lines;
}
