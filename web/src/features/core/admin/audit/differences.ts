export interface Difference {
  /** A path such as `alertSeconds.voice` or `skills[billing].proficiency`. */
  field: string;
  before?: string;
  after?: string;
}

/** Fields that identify an element of a list, so that removing one does not shift the others. */
const identifying = ["agent", "skill"];

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function leaves(value: unknown, path: string): [string, string][] {
  if (value === undefined || value === null) return [];
  if (isObject(value)) {
    return Object.entries(value).flatMap(([name, field]) => leaves(field, path ? `${path}.${name}` : name));
  }
  if (Array.isArray(value) && value.every(isObject)) {
    const key = identifying.find((name) => new Set(value.flatMap((item) => item[name] ?? [])).size === value.length);
    return value.flatMap((item, index) => leaves(item, `${path}[${key ? item[key] : index + 1}]`));
  }
  return [[path, typeof value === "string" ? value : JSON.stringify(value)]];
}

/** Returns the fields in which two JSON documents differ. Either document may be absent. */
export function differences(before: unknown, after: unknown): Difference[] {
  const old = new Map(leaves(before, ""));
  const current = new Map(leaves(after, ""));
  return [...new Set([...old.keys(), ...current.keys()])]
    .map((field) => ({ field, before: old.get(field), after: current.get(field) }))
    .filter((difference) => difference.before !== difference.after);
}
