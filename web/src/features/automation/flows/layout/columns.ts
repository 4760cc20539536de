import { cross, type Link, mean, type Route, type Slot } from "./layers";

const nodeGap = 28;
const laneGap = 22;
const relaxationRounds = 120;
const pushesPerRound = 8;

/** Slots that stand exactly below each other. */
interface Column {
  x: number;
  /** The columns that edges join it to. */
  neighbours: Column[];
}

export const halfWidth = ({ node }: Slot) => (node?.width ?? 0) / 2;

/** Sets each slot's `x`: chains are straight, a node is near those it connects to, and nothing overlaps. */
export function placeColumns(layers: Slot[][], routes: Route[]): void {
  const columns = new Map<Slot, Column>();
  const columnOf = (slot: Slot) => {
    const column = columns.get(slot) ?? { x: 0, neighbours: [] };
    columns.set(slot, column);
    return column;
  };
  for (const { upper, lower } of layers.flatMap(straightLinks)) columns.set(lower, columnOf(upper));
  const attract = (one: Slot, other: Slot) => {
    const [a, b] = [columnOf(one), columnOf(other)];
    if (a === b || a.neighbours.includes(b)) return;
    a.neighbours.push(b);
    b.neighbours.push(a);
  };
  for (const { upper, lower } of layers.flat().flatMap(({ below }) => below)) attract(upper, lower);
  for (const { isLoop, source, lane } of routes) if (isLoop && lane[0]) attract(source, lane[0]);

  const gaps = layers.flatMap((layer) =>
    layer.flatMap((left, index) => {
      const right = layer[index + 1];
      if (!right) return [];
      const distance = halfWidth(left) + halfWidth(right) + (left.node && right.node ? nodeGap : laneGap);
      return [{ left: columnOf(left), right: columnOf(right), distance }];
    }),
  );
  relax([...new Set(columns.values())], gaps);
  // The first node stays at 0, so that an edit does not shift the whole graph.
  const origin = layers[0]?.map(columnOf)[0]?.x ?? 0;
  for (const slot of layers.flat()) slot.x = columnOf(slot).x - origin;
}

/** Chooses the links below a layer to draw vertically. They never cross, so columns have one order in all layers. */
function straightLinks(layer: Slot[]): Link[] {
  const candidates = layer.flatMap(({ node, below }) => {
    const alike = below.filter(({ lower }) => !lower.node === !node || (node && below.length === 1));
    return alike.every(({ lower }) => lower === alike[0]?.lower) ? alike.slice(0, 1) : [];
  });
  const chosen: Link[] = [];
  for (const link of candidates) {
    const isMerge = link.upper.node && candidates.some((other) => other !== link && other.lower === link.lower);
    if (!isMerge && !chosen.some((other) => cross(link, other))) chosen.push(link);
  }
  return chosen;
}

/** Pulls joined columns together and pushes overlapping ones apart in turn, then enforces the gaps exactly. */
function relax(columns: Column[], gaps: { left: Column; right: Column; distance: number }[]): void {
  for (let round = 0; round < relaxationRounds; round++) {
    const strength = 0.5 * (1 - round / relaxationRounds);
    for (const column of columns) {
      if (column.neighbours.length > 0) column.x += strength * (mean(column.neighbours.map(({ x }) => x)) - column.x);
    }
    for (let push = 0; push < pushesPerRound; push++) {
      for (const { left, right, distance } of gaps) {
        const overlap = Math.max(0, left.x + distance - right.x);
        left.x -= overlap / 2;
        right.x += overlap / 2;
      }
    }
  }
  for (const column of columns) column.x = Math.round(column.x);
  while (gaps.some(({ left, right, distance }) => right.x < left.x + distance)) {
    for (const { left, right, distance } of gaps) right.x = Math.max(right.x, left.x + distance);
  }
}
