/** The query parameters of the task list: filters, `sort`, `columns` and `view`. */
export type ListParameters = Readonly<Record<string, string | undefined>>;

/** Returns the parameters that are set, in a fixed order. */
export function toSearch(parameters: ListParameters): string {
  return String(
    new URLSearchParams(
      Object.entries(parameters)
        .flatMap(([name, value]) => (value ? [[name, value]] : []))
        .sort(),
    ),
  );
}

export const fromSearch = (search: string): ListParameters => Object.fromEntries(new URLSearchParams(search));

export function listPath(parameters: ListParameters = {}): string {
  const search = toSearch(parameters);
  return `/tasks${search && `?${search}`}`;
}

export const itemPath = (id: string) => `/tasks/items/${encodeURIComponent(id)}`;

export const desktopPath = (id: string) => `/desktop/${encodeURIComponent(id)}`;
