// Changes to a table. Unchanged rows are shared with the original, so that the undo history stays small.
import type { Row, Side, TableDocument } from "../model";
import type { Bounds, Cell } from "./selection";

export const maxRows = 10_000;
export const maxColumns = 32;

export const cellsOf = (row: Row): string[] => [...row.when, ...row.then, row.note ?? ""];

export const widthOf = (table: TableDocument): number => table.inputs.length + table.outputs.length + 1;

/** Builds a row. A new one gets an ID, by which a comparison of versions follows it. */
export function makeRow(table: TableDocument, cells: readonly string[], old?: Row): Row {
  const when = table.inputs.map((_, index) => cells[index] ?? "");
  const then = table.outputs.map((_, index) => cells[when.length + index] ?? "");
  const id = old ? old.id : Math.random().toString(36).slice(2, 12);
  return { id, when, then, note: cells[widthOf(table) - 1] || undefined };
}

export function readCells({ rows }: TableDocument, { top, bottom, left, right }: Bounds): string[][] {
  return rows.slice(top, bottom + 1).map((row) => cellsOf(row).slice(left, right + 1));
}

/** Fills the bounds by repeating `lines`. Rows are added at the end as needed, unless they would be empty. */
export function writeCells(table: TableDocument, bounds: Bounds, lines: readonly string[][]): TableDocument {
  const rows = [...table.rows];
  const width = Math.max(...lines.map((line) => line.length));
  for (let index = bounds.top; index <= bounds.bottom; index++) {
    const old = table.rows[index];
    const before = cellsOf(old ?? makeRow(table, []));
    const line = lines[(index - bounds.top) % lines.length];
    const after = before.map((cell, column) =>
      column < bounds.left || column > bounds.right ? cell : (line?.[(column - bounds.left) % width] ?? ""),
    );
    if (after.some((cell, column) => cell !== before[column]))
      rows[old ? index : rows.length] = makeRow(table, after, old);
  }
  return rows.every((row, index) => row === table.rows[index]) ? table : { ...table, rows };
}

/** Returns the cells that a paste covers: the selection if the block tiles it, and otherwise the block's own size. */
export function pasteBounds(selected: Bounds, lines: readonly string[][]): Bounds {
  const { top, left, bottom, right } = selected;
  const width = lines.reduce((most, line) => Math.max(most, line.length), 1);
  const tiles = (bottom - top + 1) % lines.length === 0 && (right - left + 1) % width === 0;
  return tiles ? selected : { top, left, bottom: top + lines.length - 1, right: left + width - 1 };
}

export function spliced<T>(items: readonly T[], start: number, removed: number, added: readonly T[] = []): T[] {
  return [...items.slice(0, start), ...added, ...items.slice(start + removed)];
}

/** Moves `count` items so that the first ends up at `to`. */
export function moved<T>(items: readonly T[], from: number, to: number, count = 1): T[] {
  return spliced(spliced(items, from, count), to, 0, items.slice(from, from + count));
}

/** Adds, removes or reorders the columns of one side. `arrange` is applied to the columns and to each row's cells. */
export function arrangeColumns(
  table: TableDocument,
  side: Side,
  arrange: <T>(items: readonly T[], added: T) => T[],
  addedAttribute = "",
): TableDocument {
  const cells = side === "inputs" ? "when" : "then";
  const next = {
    ...table,
    [side]: arrange(table[side], { attribute: addedAttribute }),
    rows: table.rows.map((row) => ({ ...row, [cells]: arrange(row[cells], "") })),
  };
  // A test case must not expect a result that the table no longer has.
  const isOutput = ([name]: [string, unknown]) => next.outputs.some(({ attribute }) => attribute === name);
  const testCases = next.testCases.map((test) => ({
    ...test,
    expected: test.expected.map((result) => Object.fromEntries(Object.entries(result).filter(isOutput))),
  }));
  return { ...next, testCases };
}

export function findCells({ rows }: TableDocument, query: string): Cell[] {
  const wanted = query.trim().toLowerCase();
  if (!wanted) return [];
  return rows.flatMap((each, row) =>
    cellsOf(each).flatMap((text, column) => (text.toLowerCase().includes(wanted) ? [{ row, column }] : [])),
  );
}
