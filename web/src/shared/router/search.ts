export type SearchParameters = Readonly<Record<string, string | undefined>>;

/** Returns the parameters that are set, in a fixed order. */
export function toSearch(parameters: SearchParameters): string {
  const entries = Object.entries(parameters).flatMap(([name, value]) => (value ? [[name, value]] : []));
  return String(new URLSearchParams(entries.sort()));
}

export const fromSearch = (search: string): SearchParameters => Object.fromEntries(new URLSearchParams(search));

export function withSearch(path: string, parameters: SearchParameters): string {
  const search = toSearch(parameters);
  return `${path}${search && `?${search}`}`;
}
