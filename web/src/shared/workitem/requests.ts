import { ApiError, api, hasStatus, readList } from "../api";
import type { Routes, Workbin, WorkItem, WorkItemChange, Worktype } from "../api/generated";
import { t } from "./texts";

export type ListQuery = NonNullable<Routes["get"]["/workitems"]["request"]["query"]>;

/** The properties of the components that show a part of one item. */
export interface ItemProps {
  item: WorkItem;
  /** Absent for an item without a worktype, and after the worktype was deleted. */
  worktype?: Worktype;
  canEdit: boolean;
  /** Shows the changed item. */
  onChange: (item: WorkItem) => unknown;
}

/** The routing states in which an agent can take an item. */
export const freeStates = ["none", "queued"];

const changeAttempts = 3;
const takeAttempts = 5;

export async function readWorktype(id: string | null | undefined): Promise<Worktype | undefined> {
  try {
    return id ? await api.get("/worktypes/{id}", { path: { id } }) : undefined;
  } catch (error) {
    if (hasStatus(error, 403, 404)) return undefined;
    throw error;
  }
}

export function readWorkbins(signal: AbortSignal): Promise<Workbin[]> {
  return readList("/workbins", signal);
}

/** Derives a change from the current item and applies it to that version, starting again if the item has changed. */
export async function changeItem(
  id: string,
  derive: (current: WorkItem) => WorkItemChange | undefined,
): Promise<WorkItem> {
  for (let attempt = 1; ; attempt++) {
    const current = await api.get("/workitems/{id}", { path: { id } });
    const body = derive(current);
    if (!body) return current;
    try {
      return await api.patch("/workitems/{id}", { path: { id }, body, ifMatch: `"${current.version}"` });
    } catch (error) {
      if (!hasStatus(error, 412) || attempt === changeAttempts) throw error;
    }
  }
}

/** Takes the first free item of a list and returns its id. Items that a colleague takes first are skipped. */
export async function takeNext(filter: ListQuery, take: (id: string) => Promise<unknown>): Promise<string> {
  const routingState = freeStates.filter((state) => filter.routingState?.split(",").includes(state) ?? true).join();
  const query: ListQuery = {
    ...filter,
    sort: filter.sort ?? "-priority",
    routingState,
    limit: takeAttempts,
  };
  let refusal = new ApiError(409, { detail: t("nothingToTake") });
  if (!routingState) throw refusal;
  for (const { id } of (await api.get("/workitems", { query })).items) {
    try {
      await take(id);
      return id;
    } catch (error) {
      if (!hasStatus(error, 403, 404, 409)) throw error;
      refusal = error;
    }
  }
  throw refusal;
}
