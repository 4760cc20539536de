import { type SearchParameters, withSearch } from "../../../shared/router";

/** The query parameters of the task list: filters, `sort`, `columns` and `view`. */
export type ListParameters = SearchParameters;

export const listPath = (parameters: ListParameters = {}) => withSearch("/tasks", parameters);

export const itemPath = (id: string) => `/tasks/items/${encodeURIComponent(id)}`;

export const desktopPath = (id: string) => `/desktop/${encodeURIComponent(id)}`;
