/** A cell's position, from 0. The columns are the conditions, then the results, then the note. */
export interface Cell {
  row: number;
  column: number;
}

/** The rectangle between the cell that takes input and the opposite corner. */
export interface Selection {
  active: Cell;
  corner: Cell;
}

/** Inclusive bounds. */
export interface Bounds {
  top: number;
  bottom: number;
  left: number;
  right: number;
}

const pageRows = 15;

export const only = (cell: Cell): Selection => ({ active: cell, corner: cell });

export function boundsOf({ active, corner }: Selection): Bounds {
  return {
    top: Math.min(active.row, corner.row),
    bottom: Math.max(active.row, corner.row),
    left: Math.min(active.column, corner.column),
    right: Math.max(active.column, corner.column),
  };
}

export function contains({ top, bottom, left, right }: Bounds, { row, column }: Cell): boolean {
  return row >= top && row <= bottom && column >= left && column <= right;
}

export function clamp({ row, column }: Cell, last: Cell): Cell {
  return { row: Math.max(0, Math.min(row, last.row)), column: Math.max(0, Math.min(column, last.column)) };
}

/** Returns where a navigation key leads, or undefined for another key. `far` goes to the edge. */
export function afterKey(key: string, far: boolean, from: Cell, last: Cell): Cell | undefined {
  const step = far ? Infinity : 1;
  const moves: Record<string, [number, number]> = {
    ArrowUp: [-step, 0],
    ArrowDown: [step, 0],
    ArrowLeft: [0, -step],
    ArrowRight: [0, step],
    PageUp: [-pageRows, 0],
    PageDown: [pageRows, 0],
    Home: [far ? -step : 0, -Infinity],
    End: [far ? step : 0, Infinity],
  };
  const move = moves[key];
  return move && clamp({ row: from.row + move[0], column: from.column + move[1] }, last);
}

/** Returns the next or previous cell in reading order, or undefined at an end of the sheet. */
export function neighbour({ row, column }: Cell, step: number, last: Cell): Cell | undefined {
  const width = last.column + 1;
  const index = row * width + column + step;
  return index < 0 || index >= (last.row + 1) * width
    ? undefined
    : { row: Math.floor(index / width), column: index % width };
}
