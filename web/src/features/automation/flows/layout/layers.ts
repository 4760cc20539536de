export interface GraphNode {
  id: string;
  width: number;
  height: number;
}

export interface GraphEdge {
  id: string;
  from: string;
  to: string;
  /** The distance of the edge's start from the centre of its node. */
  offset: number;
}

/** A place in a layer: for a node, or for the edges that pass the layer on their way to one node. */
export interface Slot {
  node?: GraphNode;
  layer: number;
  position: number;
  x: number;
  above: Link[];
  below: Link[];
}

export interface Link {
  upper: Slot;
  lower: Slot;
  offset: number;
}

/** The slots that an edge passes between its nodes. A loop runs upwards, beside both of them. */
export interface Route {
  edge: GraphEdge;
  source: Slot;
  lane: Slot[];
  target: Slot;
  isLoop: boolean;
}

const orderingSweeps = 7;

const newSlot = (layer: number, node?: GraphNode): Slot => ({ node, layer, position: 0, x: 0, above: [], below: [] });

/** Sorts nodes into ordered layers. The first node is alone in the first layer, and no edge may lead to it. */
export function buildLayers(nodes: readonly GraphNode[], edges: readonly GraphEdge[]) {
  const slots = new Map(nodes.map((node, index) => [node.id, newSlot(Math.min(index, 1), node)]));
  const routes = edges.flatMap((edge): Route[] => {
    const [source, target] = [slots.get(edge.from), slots.get(edge.to)];
    return source && target ? [{ edge, source, target, lane: [], isLoop: false }] : [];
  });
  assignLayers([...slots.values()], routes);
  const layers: Slot[][] = [];
  const add = (slot: Slot) => {
    layers[slot.layer] = [...(layers[slot.layer] ?? []), slot];
    return slot;
  };
  slots.forEach(add);
  const lanes = new Map<string, Slot>();
  for (const { edge, source, target, lane } of routes.filter(({ isLoop }) => !isLoop)) {
    for (let layer = source.layer + 1; layer < target.layer; layer++) {
      const slot = lanes.get(`${layer} ${edge.to}`) ?? add(newSlot(layer));
      lanes.set(`${layer} ${edge.to}`, slot);
      lane.push(slot);
    }
    link([source, ...lane, target], edge.offset);
  }
  reduceCrossings(layers);
  const loops = routes.filter(({ isLoop }) => isLoop).sort((a, b) => a.target.layer - b.target.layer);
  for (const target of new Set(loops.map((loop) => loop.target))) {
    addLoopLane(
      layers,
      target,
      loops.filter((loop) => loop.target === target),
    );
  }
  return { layers, routes };
}

/** Marks the edges that close a cycle, and puts each node below all others that lead to it. */
function assignLayers(slots: Slot[], routes: Route[]): void {
  const outgoing = new Map(slots.map((slot): [Slot, Route[]] => [slot, []]));
  for (const route of routes) outgoing.get(route.source)?.push(route);
  const [seen, finished] = [new Set<Slot>(), new Set<Slot>()];
  const visit = (slot: Slot) => {
    if (seen.has(slot)) return;
    seen.add(slot);
    for (const route of outgoing.get(slot) ?? []) {
      route.isLoop = seen.has(route.target) && !finished.has(route.target);
      visit(route.target);
    }
    finished.add(slot);
  };
  slots.forEach(visit);
  for (const slot of [...finished].reverse()) {
    for (const { target, isLoop } of outgoing.get(slot) ?? []) {
      if (!isLoop) target.layer = Math.max(target.layer, slot.layer + 1);
    }
  }
}

function link(chain: Slot[], offset: number): void {
  for (const [index, upper] of chain.entries()) {
    const lower = chain[index + 1];
    if (!lower || (!upper.node && upper.below.length > 0)) return;
    const added = { upper, lower, offset: upper.node ? offset : 0 };
    upper.below.push(added);
    lower.above.push(added);
  }
}

function renumber(layer: Slot[]): void {
  for (const [position, slot] of layer.entries()) slot.position = position;
}

const startOf = ({ upper, offset }: Link) => upper.position + offset / (upper.node?.width ?? 1);

export const cross = (a: Link, b: Link) => (startOf(a) - startOf(b)) * (a.lower.position - b.lower.position) < 0;

export const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** The barycentre heuristic: sorts each layer by its neighbours' positions, downwards and upwards in turn. */
function reduceCrossings(layers: Slot[][]): void {
  layers.forEach(renumber);
  let best = { crossings: Number.POSITIVE_INFINITY, layers };
  for (let sweep = 0; sweep < orderingSweeps && best.crossings > 0; sweep++) {
    const isDown = sweep % 2 === 0;
    const neighbours = (slot: Slot) =>
      isDown ? slot.above.map(startOf) : slot.below.map(({ lower }) => lower.position);
    for (const layer of isDown ? layers : [...layers].reverse()) {
      const movable = layer.filter((slot) => neighbours(slot).length > 0);
      const sorted = movable.map((slot) => ({ slot, key: mean(neighbours(slot)) })).sort((a, b) => a.key - b.key);
      for (const [index, slot] of movable.entries()) layer[slot.position] = sorted[index]?.slot ?? slot;
      renumber(layer);
    }
    let crossings = 0;
    for (const links of layers.map((layer) => layer.flatMap(({ below }) => below))) {
      for (const a of links) for (const b of links) crossings += Number(cross(a, b));
    }
    if (crossings < best.crossings) best = { crossings, layers: layers.map((layer) => [...layer]) };
  }
  layers.splice(0, layers.length, ...best.layers);
  layers.forEach(renumber);
}

function reachable(start: Slot[], next: (slot: Slot) => Slot[]): Set<Slot> {
  const found = new Set(start);
  for (const slot of found) for (const other of next(slot)) found.add(other);
  return found;
}

/** Runs the loops to one node along the outside of their cycle, on the side where fewer edges leave it. */
function addLoopLane(layers: Slot[][], target: Slot, loops: Route[]): void {
  const after = reachable([target], ({ below }) => below.map(({ lower }) => lower));
  const before = reachable(
    loops.map(({ source }) => source),
    ({ above }) => above.map(({ upper }) => upper),
  );
  const cycle = layers
    .map((layer) => layer.filter((slot) => after.has(slot) && before.has(slot)))
    .filter((part) => part.length > 0);
  const sides = cycle.flat().flatMap((slot) => {
    const staying =
      slot.below.find(({ lower }) => before.has(lower)) ?? loops.find(({ source }) => source === slot)?.edge;
    return slot.below
      .filter(({ lower }) => !before.has(lower))
      .map(({ offset }) => Math.sign(offset - (staying?.offset ?? 0)));
  });
  const isLeft = mean(sides) > 0;
  const lane = cycle.map((part, index) => {
    const slot = newSlot(target.layer + index);
    const positions = part.map(({ position }) => position);
    const layer = layers[slot.layer] ?? [];
    layer.splice(isLeft ? Math.min(...positions) : Math.max(...positions) + 1, 0, slot);
    renumber(layer);
    return slot;
  });
  link(lane, 0);
  for (const loop of loops) loop.lane = lane.filter(({ layer }) => layer <= loop.source.layer).reverse();
}
