import { api, hasStatus, largestPage, readPages } from "../../../../shared/api";
import { fromSearch, navigate, useSearch } from "../../../../shared/router";
import type { ListQuery } from "../../../../shared/workitem";
import { type ListParameters, listPath } from "../paths";

export const choiceFilters = ["worktype", "queue", "status", "routingState", "assignee", "slaRisk"] as const;
export const timeFilters = ["dueBefore", "createdFrom", "createdBefore"] as const;
/** The filters behind the button Filter. */
export const detailFilters = [...choiceFilters, ...timeFilters, "unassigned", "externalTag"] as const;
export const defaultSort = "-priority";

const queryNames = [...detailFilters, "division", "workbin", "includeTerminated", "sort"];

/** Returns the list's parameters from the URL, their part that the API takes, and a function that changes some. */
export function useParameters() {
  const parameters = fromSearch(useSearch());
  // The API checks the values, and the list shows its refusal.
  const query: ListQuery = Object.fromEntries(queryNames.map((name) => [name, parameters[name] || undefined]));
  const change = (changes: ListParameters) => navigate(listPath({ ...parameters, ...changes }), { replace: true });
  return { parameters, query, change };
}

export async function readPage(query: ListQuery, signal?: AbortSignal) {
  try {
    return await api.get("/workitems", { query: { ...query, sort: query.sort ?? defaultSort }, signal });
  } catch (error) {
    // A cluster cannot sort until all of its nodes are upgraded.
    if (query.sort || !hasStatus(error, 422)) throw error;
    return api.get("/workitems", { query, signal });
  }
}

/** Reads up to `limit` items. An item that moves to a later page meanwhile is returned once. */
export async function readItems(query: ListQuery, limit: number) {
  const { items, nextCursor } = await readPages(
    (cursor) => readPage({ ...query, cursor, limit: largestPage }),
    limit / largestPage,
  );
  return { items: [...new Map(items.map((item) => [item.id, item])).values()], isComplete: !nextCursor };
}
