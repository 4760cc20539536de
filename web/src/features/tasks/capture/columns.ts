import type { CapturePoint, Worktype } from "../../../shared/api/generated";

/** Returns the columns that a source usually sends, the name's first: those mapped, and attributes that no look-up sets. */
export function usualColumns({ columns, lookups }: Partial<CapturePoint>, worktype?: Worktype): string[] {
  const mapped = (columns ?? []).filter(({ column, field }) => column && field);
  const lookedUp = (lookups ?? []).flatMap(({ outputs }) => Object.values(outputs ?? {}));
  const attributes = (worktype?.attributes ?? []).map(({ name }) => name).filter((name) => !lookedUp.includes(name));
  const columnOf = (name: string) => mapped.find(({ field }) => field === name)?.column ?? name;
  return [...new Set([...["name", "externalTag", ...attributes].map(columnOf), ...mapped.map(({ column }) => column)])];
}
