import { formatNumber } from "../../../../shared/text";
import type { Point } from "../layout/layout";
import { type Catalogue, type Exit, exitKey, exitsOf, type FlowDocument, type Step, startId } from "../model/document";

/** An exit as a button below its step. */
export interface Port extends Exit {
  /** Empty for a step's only exit. */
  text: string;
  count?: number;
  isConnected: boolean;
  width: number;
  offset: number;
}

export interface Card {
  id: string;
  /** Absent for the start. */
  step?: Step;
  ports: Port[];
  width: number;
  height: number;
}

// In pixels, as in FlowGraph.css.
const cardSize = { width: 232, height: 88 };
const startSize = { width: 104, height: 44 };
const portHeight = 24;
const portGap = 4;
const characterWidth = 6.4;
const longestLabel = 19;
const cornerRadius = 10;

/** Sizes the cards of a flow. Optional exits appear only when they are connected. */
export function cardsOf(flow: FlowDocument, catalogue: Catalogue, counts?: ReadonlyMap<string, number>): Card[] {
  const exits = exitsOf(flow, catalogue).filter(({ isOptional, target }) => target || !isOptional);
  const ids = new Set(flow.steps.map(({ id }) => id));
  return [undefined, ...flow.steps].map((step) => {
    const id = step?.id ?? startId;
    const own = exits.filter((exit) => exit.step === id);
    let total = 0;
    const ports = own.map((exit) => {
      const text = own.length === 1 && exit.path === "next" ? "" : exit.label;
      const count = counts && (counts.get(exitKey(exit)) ?? 0);
      const length = Math.min(text.length, longestLabel) + (count === undefined ? 0 : formatNumber(count).length + 1);
      const width = Math.max(portHeight, 4 * Math.ceil((length * characterWidth + 16) / 4));
      total += width + portGap;
      return { ...exit, text, count, width, isConnected: ids.has(exit.target), offset: total - (width + portGap) / 2 };
    });
    for (const port of ports) port.offset -= total / 2;
    const { width, height } = step ? cardSize : startSize;
    return {
      id,
      step,
      ports,
      width: Math.max(width, total + 4 * portGap),
      height: height + (ports.length > 0 ? portHeight / 2 : -8),
    };
  });
}

/** Returns SVG path data with rounded corners. */
export function roundedPath(points: readonly Point[]): string {
  const towards = (from: Point, to: Point) => {
    const share = Math.min(0.5, cornerRadius / Math.hypot(to.x - from.x, to.y - from.y));
    return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
  };
  const commands = points.map((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (!before) return `M${point.x} ${point.y}`;
    return after ? `L${towards(point, before)}Q${point.x} ${point.y} ${towards(point, after)}` : `V${point.y - 5}`;
  });
  return commands.join("");
}
