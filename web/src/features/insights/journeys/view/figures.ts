import type { JourneyResult } from "../../../../shared/api/generated";

export interface StepFigures {
  customers: number;
  /** Absent at the end of the journey or path. */
  movedOn?: number;
}

/** Returns the path that has exactly these steps, in its order. */
export function findPath(result: JourneyResult, ids: readonly string[]) {
  return result.paths.find(({ nodes }) => nodes.length === ids.length && nodes.every((id) => ids.includes(id)));
}

/** Returns the counts of the whole journey, or of those who took every step of a path. Parts off the path have none. */
export function figuresOf(result: JourneyResult, path: readonly string[] | undefined) {
  const steps = new Map<string, StepFigures>();
  if (!path) {
    for (const { id, customers, movedOn, droppedOut } of result.nodes) {
      steps.set(id, { customers, movedOn: typeof droppedOut === "number" ? movedOn : undefined });
    }
    return {
      total: result.customers,
      steps,
      between: (from: string, to: string) => findPath(result, [from, to])?.customers,
    };
  }
  const total = result.nodes.find(({ id }) => id === path[0])?.customers ?? 0;
  const counts = path.map((_, index) => findPath(result, path.slice(0, index + 1))?.customers ?? total);
  for (const [index, id] of path.entries())
    steps.set(id, { customers: counts[index] ?? 0, movedOn: counts[index + 1] });
  const between = (from: string, to: string) =>
    path[path.indexOf(to) - 1] === from ? steps.get(to)?.customers : undefined;
  return { total, steps, between };
}
