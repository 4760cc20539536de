import type { KeyboardEvent } from "react";
import type { AgentShifts } from "../../../../../shared/api/generated";
import { quarter } from "../clock";
import {
  adjusted,
  type Cell,
  type Edit,
  type Grip,
  layoutOf,
  placed,
  replacing,
  shiftIn,
  withoutBlock,
} from "./shifts";

/** The cell with the focus, and the chosen activity of its shift. */
export interface Cursor extends Cell {
  block?: number;
}

interface Grid {
  rows: readonly AgentShifts[];
  /** The columns: one date in the day view. */
  dates: readonly string[];
  zone: string;
}

const arrows: Record<string, [across: number, down: number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

const resizes: Record<string, [Grip["edge"], number]> = {
  ",": ["start", -quarter],
  ".": ["start", quarter],
  "-": ["end", -quarter],
  "+": ["end", quarter],
  "=": ["end", quarter],
};

/** Returns what a key does, or undefined if it does nothing here. */
export function outcomeOf(
  { key, shiftKey }: KeyboardEvent,
  cursor: Cursor,
  { rows, dates, zone }: Grid,
): { cursor: Cursor; edit?: Edit } | undefined {
  const shift = shiftIn(rows, cursor);
  const blocks = shift ? layoutOf(shift).blocks : [];
  const block = cursor.block !== undefined && cursor.block < blocks.length ? cursor.block : undefined;
  const [arrow, resize] = [arrows[key], resizes[key]];
  const cell = { agent: cursor.agent, date: cursor.date };

  if (arrow && arrow[0] !== 0 && dates.length === 1) {
    if (!shift) return { cursor };
    if (!shiftKey) {
      const next = Math.min(blocks.length - 1, (block ?? -1) + arrow[0]);
      return { cursor: { ...cell, block: next < 0 ? undefined : next } };
    }
    const changed = adjusted(shift, { block }, arrow[0] * quarter, zone);
    const edit = { before: [shift], after: [changed] };
    if (block === undefined) return { cursor: cell, edit };
    // The activity may have passed others.
    const stays = (start: number) => blocks.some((each, index) => index !== block && each.start === start);
    return { cursor: { ...cell, block: layoutOf(changed).blocks.findIndex(({ start }) => !stays(start)) }, edit };
  }
  if (arrow) {
    const agent = rows[rows.findIndex((row) => row.agent === cell.agent) + arrow[1]]?.agent;
    const date = dates[dates.indexOf(cell.date) + arrow[0]];
    if (!agent || !date) return { cursor };
    const next = { agent, date };
    const edit = shiftKey && shift ? replacing(shift, placed(shift, next, zone), shiftIn(rows, next), zone) : undefined;
    return { cursor: next, edit };
  }
  if (!shift) return undefined;
  if (resize)
    return { cursor, edit: { before: [shift], after: [adjusted(shift, { block, edge: resize[0] }, resize[1], zone)] } };
  if (key !== "Delete" && key !== "Backspace") return undefined;
  return { cursor: cell, edit: { before: [shift], after: block === undefined ? [] : [withoutBlock(shift, block)] } };
}
