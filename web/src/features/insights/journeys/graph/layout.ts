import type { JourneyConnector } from "../../../../shared/api/generated";

export interface Cell {
  column: number;
  row: number;
}

/**
 * Places an acyclic graph on a grid, each node to the right of all that lead to it.
 * Returns the nodes' cells, and the cells that each connector passes, which no other node occupies.
 */
export function layOut(ids: readonly string[], connectors: readonly JourneyConnector[]) {
  const cells = new Map<string, Cell>();
  const routes = new Map<JourneyConnector, Cell[]>();
  const taken = new Set<string>();
  const take = (column: number, row: number): Cell => {
    if (taken.has(`${column} ${row}`)) return take(column, row + 1);
    taken.add(`${column} ${row}`);
    return { column, row };
  };
  const place = (id: string): Cell => {
    const placed = cells.get(id);
    if (placed) return placed;
    const sources = connectors.filter(({ to }) => to === id).map(({ from }) => place(from));
    const cell = take(Math.max(-1, ...sources.map(({ column }) => column)) + 1, sources[0]?.row ?? 0);
    cells.set(id, cell);
    return cell;
  };
  ids.forEach(place);
  for (const connector of connectors) {
    const [from, to] = [place(connector.from), place(connector.to)];
    const between = Array.from({ length: to.column - from.column - 1 }, (_, step) =>
      take(from.column + step + 1, from.row),
    );
    routes.set(connector, [from, ...between, to]);
  }
  return { cells, routes };
}

/** Returns the node and all that come after it. A connector from one of them to the node would close a cycle. */
export function descendants(id: string, connectors: readonly JourneyConnector[]): Set<string> {
  const found = new Set([id]);
  for (const node of found) for (const { from, to } of connectors) if (from === node) found.add(to);
  return found;
}
