// Pure functions on shifts. The editor treats a shift as time on queue, with other activities laid over it.

import type { AgentShifts, Shift } from "../../../../../shared/api/generated";
import { addDays } from "../../../../../shared/text";
import { clockAt, dayStart, hour, minute, timeAt } from "../clock";

export const onQueue = "on-queue";
const shortest = 5 * minute;

export interface Period {
  start: number;
  end: number;
}

export interface Block extends Period {
  code: string;
}

export interface Layout extends Period {
  /** The activities off queue, in order. */
  blocks: Block[];
}

/** One agent's day. */
export interface Cell {
  agent: string;
  date: string;
}

/** A change of shifts. Exchanging the two lists undoes it. */
export interface Edit {
  before: Shift[];
  after: Shift[];
}

export const isSameCell = (a: Cell, b: Cell) => a.agent === b.agent && a.date === b.date;
export const overlaps = (a: Period, b: Period) => a.start < b.end && b.start < a.end;
const clamp = (value: number, low: number, high: number) => Math.max(low, Math.min(high, value));
const moved = <P extends Period>(period: P, by: number): P => ({
  ...period,
  start: period.start + by,
  end: period.end + by,
});

export function layoutOf(shift: Shift): Layout {
  const start = Date.parse(shift.start);
  const layout: Layout = { start, end: start, blocks: [] };
  for (const { code, minutes } of shift.activities) {
    if (code !== onQueue) layout.blocks.push({ code, start: layout.end, end: layout.end + minutes * minute });
    layout.end += minutes * minute;
  }
  return layout;
}

export function shiftOf({ agent, date }: Cell, { start, end, blocks }: Layout): Shift {
  const activities: Shift["activities"] = [];
  let time = start;
  const add = (code: string, until: number) => {
    if (until > time) activities.push({ code, minutes: (until - time) / minute });
    time = until;
  };
  for (const block of [...blocks].sort((a, b) => a.start - b.start)) {
    add(onQueue, block.start);
    add(block.code, block.end);
  }
  add(onQueue, end);
  return { agent, date, start: new Date(start).toISOString().replace(".000", ""), activities };
}

function movedLayout(layout: Layout, by: number): Layout {
  return { ...moved(layout, by), blocks: layout.blocks.map((block) => moved(block, by)) };
}

/** A shift, or one of its blocks, and the edge to move. Without an edge it moves as a whole. */
export interface Grip {
  block?: number;
  edge?: "start" | "end";
}

/** Moves a grip as far as it can go. The shift still starts on its date, and its blocks stay apart and inside it. */
export function adjusted(shift: Shift, { block, edge }: Grip, by: number, zone: string): Shift {
  const layout = layoutOf(shift);
  if (block !== undefined)
    return shiftOf(shift, edge ? resizedBlock(layout, block, edge, by) : movedBlock(layout, block, by));
  const [earliest, latest] = [dayStart(shift.date, zone), dayStart(addDays(shift.date, 1), zone) - shortest];
  let { start, end } = layout;
  if (!edge) return shiftOf(shift, movedLayout(layout, clamp(start + by, earliest, latest) - start));
  const least = Math.min(end - start, 15 * minute);
  if (edge === "end") end = clamp(end + by, start + least, start + 24 * hour);
  else start = clamp(start + by, Math.max(earliest, end - 24 * hour), Math.min(latest, end - least));
  const blocks = layout.blocks
    .map(({ code, ...period }) => ({ code, start: Math.max(period.start, start), end: Math.min(period.end, end) }))
    .filter((each) => each.start < each.end);
  return shiftOf(shift, { start, end, blocks });
}

function resizedBlock(layout: Layout, index: number, edge: "start" | "end", by: number): Layout {
  const { blocks } = layout;
  const resize = ({ code, start, end }: Block) =>
    edge === "end"
      ? { code, start, end: clamp(end + by, start + shortest, blocks[index + 1]?.start ?? layout.end) }
      : { code, end, start: clamp(start + by, blocks[index - 1]?.end ?? layout.start, end - shortest) };
  return { ...layout, blocks: blocks.map((block, position) => (position === index ? resize(block) : block)) };
}

/** A block that would land on another one stops beside it, or passes it if it was already there. */
function movedBlock(layout: Layout, index: number, by: number): Layout {
  const block = layout.blocks[index];
  if (!block || by === 0) return layout;
  const others = layout.blocks.filter((other) => other !== block);
  const start = freeStarts({ ...layout, blocks: others }, block.end - block.start, block.start + by).find(
    (time) => Math.sign(time - block.start) === Math.sign(by),
  );
  return start === undefined ? layout : { ...layout, blocks: [...others, moved(block, start - block.start)] };
}

/** Returns the best start in each gap that is long enough, the nearest to `wanted` first. */
function freeStarts({ start, end, blocks }: Layout, length: number, wanted: number): number[] {
  return [start, ...blocks.map((block) => block.end)]
    .map((from, index) => [from, (blocks[index]?.start ?? end) - length] as const)
    .filter(([from, to]) => from <= to)
    .map(([from, to]) => clamp(wanted, from, to))
    .sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted));
}

/** Adds an activity as near to `wanted` as it fits. Returns undefined if no gap is long enough. */
export function withBlock(layout: Layout, code: string, length: number, wanted: number): Layout | undefined {
  const [start] = freeStarts(layout, length, wanted);
  if (start === undefined) return undefined;
  const blocks = [...layout.blocks, { code, start, end: start + length }].sort((a, b) => a.start - b.start);
  return { ...layout, blocks };
}

export function withoutBlock(shift: Shift, index: number): Shift {
  const layout = layoutOf(shift);
  return shiftOf(shift, { ...layout, blocks: layout.blocks.filter((_, position) => position !== index) });
}

/** Returns the shift in another cell. On another date it starts at the same clock time. */
export function placed(shift: Shift, cell: Cell, zone: string): Shift {
  const layout = layoutOf(shift);
  const start = cell.date === shift.date ? layout.start : timeAt(cell.date, clockAt(layout.start, zone), zone);
  return shiftOf(cell, movedLayout(layout, start - layout.start));
}

/** Replaces `original` with `changed`. A shift that `displaced` names takes the original's cell. */
export function replacing(original: Shift, changed: Shift, displaced: Shift | undefined, zone: string): Edit {
  return displaced && !isSameCell(displaced, original)
    ? { before: [original, displaced], after: [changed, placed(displaced, original, zone)] }
    : { before: [original], after: [changed] };
}

export function changesNothing({ before, after }: Edit): boolean {
  const normal = (shifts: Shift[]) => JSON.stringify(shifts.map((shift) => shiftOf(shift, layoutOf(shift))));
  return normal(before) === normal(after);
}

/** Returns the rows after an edit. Rows that it does not touch keep their identity. */
export function applied(rows: readonly AgentShifts[], { before, after }: Edit): AgentShifts[] {
  const touched = [...before, ...after];
  return rows.map((row) => {
    if (!touched.some(({ agent }) => agent === row.agent)) return row;
    const kept = row.shifts.filter((shift) => !touched.some((cell) => isSameCell(cell, shift)));
    return { ...row, shifts: [...kept, ...after.filter(({ agent }) => agent === row.agent)] };
  });
}

export function shiftIn(rows: readonly AgentShifts[], cell: Cell): Shift | undefined {
  return rows.find(({ agent }) => agent === cell.agent)?.shifts.find(({ date }) => date === cell.date);
}
