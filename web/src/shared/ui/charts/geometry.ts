import type { Unit, Values } from "./series";

const mostSteps = 5;
const clockSteps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600];

function roundStep(least: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(least));
  return magnitude * ([1, 2, 5].find((factor) => factor * magnitude >= least) ?? 10);
}

/** Returns at least two round, evenly spaced values that cover zero and all of `values`. */
export function axisTicks(values: Values, unit: Unit): number[] {
  const low = values.reduce<number>((least, value) => Math.min(least, value ?? 0), 0);
  const high = values.reduce<number>((most, value) => Math.max(most, value ?? 0), 1);
  const least = Math.max(1, (high - low) / mostSteps);
  const step =
    unit === "seconds"
      ? (clockSteps.find((size) => size >= least) ?? 3600 * roundStep(least / 3600))
      : roundStep(least);
  const first = Math.floor(low / step);
  return Array.from({ length: Math.ceil(high / step) - first + 1 }, (_, index) => (first + index) * step);
}

export interface Point {
  index: number;
  value: number;
}

/** Splits values at their gaps into runs of neighbouring points. */
export function runs(values: Values): Point[][] {
  const found: Point[][] = [];
  values.forEach((value, index) => {
    if (value === null) return;
    if ((values[index - 1] ?? null) === null) found.push([]);
    found.at(-1)?.push({ index, value });
  });
  return found;
}

/** Converts data to pixels. Each category has a slot of equal width, and `x` returns its centre. */
export interface Scale {
  x: (index: number) => number;
  y: (value: number) => number;
  slot: number;
}
