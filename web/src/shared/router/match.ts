type NamesIn<Pattern> = Pattern extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;

/** Matches a path against a pattern such as `/admin/{kind}/{id}`. Returns the decoded parameters, or undefined. */
export function matchPath<Pattern extends string>(
  pattern: Pattern,
  path: string,
): Record<NamesIn<Pattern>, string> | undefined {
  const expected = pattern.split("/").filter(Boolean);
  const actual = path.split("/").filter(Boolean);
  if (expected.length !== actual.length) return undefined;
  const parameters: Record<string, string> = {};
  for (const [index, part] of expected.entries()) {
    const value = decode(actual[index] ?? "");
    if (part.startsWith("{")) parameters[part.slice(1, -1)] = value;
    else if (part !== value) return undefined;
  }
  return parameters as Record<NamesIn<Pattern>, string>;
}

/** Returns whether `path` is `parent` or lies below it. */
export function isWithin(parent: string, path: string): boolean {
  return path === parent || path.startsWith(`${parent}/`);
}

/** Returns the item with the longest path that `path` is within. */
export function closestTo<Item>(
  path: string,
  items: readonly Item[],
  pathOf: (item: Item) => string,
): Item | undefined {
  return items.filter((item) => isWithin(pathOf(item), path)).sort((a, b) => pathOf(b).length - pathOf(a).length)[0];
}

/** A malformed escape stays as it is, and so names nothing that exists. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
