import type { Recording, ScreenPart } from "../../../../shared/api/generated";
import { type DrawnPart, indexAt, startOf } from "../../../../shared/recordings/parts";

// Audio and screens are placed on the server's clock. A position counts only the seconds in which either was recorded.

type Timed = Pick<DrawnPart, "startedAt" | "seconds">;

/** A screen starts and stops a moment apart from its call. That moment is not worth a part. */
const shortestSilenceMs = 1000;

const beginOf = ({ startedAt }: Timed) => Date.parse(startedAt);
const endOf = (part: Timed) => beginOf(part) + 1000 * part.seconds;
const inOrder = <Item extends Timed>(items: readonly Item[]) => [...items].sort((a, b) => beginOf(a) - beginOf(b));

/** Returns the recordings, and a silent part for each period in which only screens were recorded. */
export function timelineOf(recordings: readonly Recording[], screens: readonly ScreenPart[]): DrawnPart[] {
  const silences: DrawnPart[] = [];
  const addSilence = (from: number, to: number) => {
    if (to - from < shortestSilenceMs) return;
    const startedAt = new Date(from).toISOString();
    silences.push({ id: `${from}-${to}`, startedAt, seconds: (to - from) / 1000, waveforms: [] });
  };
  for (const period of periodsOf(screens)) {
    let from = period.from;
    for (const recording of inOrder(recordings)) {
      addSilence(from, Math.min(beginOf(recording), period.to));
      from = Math.max(from, endOf(recording));
    }
    addSilence(from, period.to);
  }
  return inOrder([...recordings, ...silences]);
}

/** Merges the parts that overlap or follow each other at once. */
function periodsOf(screens: readonly ScreenPart[]) {
  const periods: { from: number; to: number }[] = [];
  for (const screen of inOrder(screens)) {
    const last = periods.at(-1);
    if (last && beginOf(screen) < last.to + shortestSilenceMs) last.to = Math.max(last.to, endOf(screen));
    else periods.push({ from: beginOf(screen), to: endOf(screen) });
  }
  return periods;
}

/** A time in a gap gives the start of the next part. */
export function positionAt(parts: readonly DrawnPart[], time: number): number {
  return parts.reduce((sum, part) => sum + Math.min(Math.max((time - beginOf(part)) / 1000, 0), part.seconds), 0);
}

export function timeAt(parts: readonly DrawnPart[], position: number): number {
  const index = indexAt(parts, position);
  const part = parts[index];
  return part ? beginOf(part) + 1000 * (position - startOf(parts, index)) : 0;
}

/** Returns the part of a monitor to show at a time, and the seconds into it. */
export function screenAt(parts: readonly ScreenPart[], time: number) {
  const isAt = (margin: number) => (part: ScreenPart) => beginOf(part) - margin <= time && time <= endOf(part) + margin;
  const part = parts.find(isAt(0)) ?? parts.find(isAt(shortestSilenceMs));
  return part && { part, seconds: Math.max(0, (time - beginOf(part)) / 1000) };
}
