/** A row of a table or an attribute of a schema. */
export interface Line {
  /** Ways to recognize the line in another version, the most reliable first. */
  keys: (string | null | undefined)[];
  /** By column. */
  cells: Map<string, string>;
}

export interface LineChange {
  kind: "added" | "removed" | "changed" | "moved";
  /** The line's index in the older and the newer version. */
  from?: number;
  to?: number;
  isMoved?: boolean;
}

/** Returns for each newer line the index of its older counterpart, if it has one. */
export function pairLines(
  older: readonly Pick<Line, "keys">[],
  newer: readonly Pick<Line, "keys">[],
): (number | undefined)[] {
  const pairs: (number | undefined)[] = newer.map(() => undefined);
  for (const level of newer[0]?.keys.keys() ?? []) {
    const taken = new Set(pairs);
    const free = new Map<string, number[]>();
    older.forEach(({ keys }, index) => {
      const key = keys[level];
      if (!key || taken.has(index)) return;
      if (!free.has(key)) free.set(key, []);
      free.get(key)?.push(index);
    });
    newer.forEach(({ keys }, index) => {
      pairs[index] ??= free.get(keys[level] ?? "")?.shift();
    });
  }
  return pairs;
}

/** Lists the differences. A line that only shifted because of others does not count as moved. */
export function compareLines(older: readonly Line[], newer: readonly Line[]): LineChange[] {
  const pairs = pairLines(older, newer);
  const inOrder = longestIncreasing(pairs.flatMap((from) => from ?? []));
  const paired = new Set(pairs);
  const removed = older.flatMap((_, from): LineChange[] => (paired.has(from) ? [] : [{ kind: "removed", from }]));
  const others = pairs.flatMap((from, to): LineChange[] => {
    if (from === undefined) return [{ kind: "added", to }];
    const isMoved = !inOrder.has(from);
    if (differingKeys(older[from]?.cells, newer[to]?.cells).length > 0) return [{ kind: "changed", from, to, isMoved }];
    return isMoved ? [{ kind: "moved", from, to, isMoved }] : [];
  });
  return [...removed, ...others].sort((a, b) => (a.to ?? a.from ?? 0) - (b.to ?? b.from ?? 0));
}

export function differingKeys(older = new Map<string, string>(), newer = new Map<string, string>()): string[] {
  return [...new Set([...newer.keys(), ...older.keys()])].filter(
    (key) => (older.get(key) ?? "") !== (newer.get(key) ?? ""),
  );
}

/** Finds a longest increasing subsequence of distinct numbers, by patience sorting. */
function longestIncreasing(numbers: number[]): Set<number> {
  const tails: number[] = [];
  const previous = new Map<number, number | undefined>();
  for (const number of numbers) {
    let [low, high] = [0, tails.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((tails[middle] ?? 0) < number) low = middle + 1;
      else high = middle;
    }
    previous.set(number, tails[low - 1]);
    tails[low] = number;
  }
  const result = new Set<number>();
  for (let number = tails.at(-1); number !== undefined; number = previous.get(number)) result.add(number);
  return result;
}
