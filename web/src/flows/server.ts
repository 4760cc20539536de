import { api, hasStatus, type ListPage, largestPage, type ResponseOf, readPages, request, useSession } from "../api";
import type { Catalogue, FlowDocument, StepType } from "./model/document";

export type FlowSummary = ResponseOf<"get", "/flows">["items"][number];

export interface OpenFlow {
  stored: ResponseOf<"get", "/flows/{id}">;
  catalogue: Catalogue;
}

export function useRights() {
  const { permissions } = useSession();
  return {
    canEdit: permissions.includes("flows.edit"),
    canPublish: permissions.includes("flows.publish"),
    canReport: permissions.includes("flowRuns.read"),
    canDeploy: permissions.includes("deployments.manage"),
  };
}

export async function loadCatalogue(signal: AbortSignal): Promise<Catalogue> {
  const { items } = await api.get("/flow-steps", { signal });
  return new Map(items.map((item) => [item.type, item as StepType]));
}

export async function loadFlows(signal: AbortSignal): Promise<FlowSummary[]> {
  return (await readPages((cursor) => api.get("/flows", { query: { limit: largestPage, cursor }, signal }))).items;
}

export async function loadVersion(id: string, version: number | string, signal?: AbortSignal): Promise<FlowDocument> {
  return (await api.get("/flows/{id}/versions/{version}", { path: { id, version: String(version) }, signal }))
    .document as FlowDocument;
}

export interface Choice {
  id: string;
  name?: string;
  division?: string | null;
  state?: string;
  kind?: string;
  /** Only flows of its division may use it, and this flow has none. */
  needsDivision?: boolean;
}

/** The documents that steps can name, by the path of their list. A list that the user may not read is absent. */
export type Choices = Readonly<Record<string, readonly Choice[] | undefined>>;

export async function loadChoices(lists: readonly string[], signal: AbortSignal): Promise<Choices> {
  const load = async (list: string) => {
    try {
      const { items } = await readPages(
        async (cursor) =>
          (await request<ListPage<Choice>>("GET", `/${list}`, { query: { limit: largestPage, cursor }, signal })).data,
      );
      return [list, items.sort((a, b) => (a.name ?? a.id).localeCompare(b.name ?? b.id))];
    } catch (error) {
      if (hasStatus(error, 403)) return [list, undefined];
      throw error;
    }
  };
  return Object.fromEntries(await Promise.all(lists.map(load)));
}

export const nameIn = (choices: Choices, list: string, id: string) =>
  choices[list]?.find((choice) => choice.id === id)?.name ?? id;
