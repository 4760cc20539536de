import workbinsIcon from "icons/archive.svg";
import worktypesIcon from "icons/clipboard-check.svg";
import { type ListPage, largestPage, readPages, request } from "../api";
import type { Session, WorktypeInput } from "../api/generated";
import { t } from "./texts";

function describe(id: "worktypes" | "workbins", icon: string) {
  return {
    id,
    icon,
    path: `/automation/${id}`,
    title: t(id),
    newTitle: t(`new.${id}`),
    deleteDescription: t(`delete.${id}`),
    canManage: ({ clusterRoles }: Session) => clusterRoles.includes("admin"),
  };
}

export const worktypes = describe("worktypes", worktypesIcon);
export const workbins = describe("workbins", workbinsIcon);

export type Kind = typeof worktypes;
export type Draft = Partial<WorktypeInput> & { id?: string };

export interface Listed {
  id: string;
  name: string;
  division?: string | null;
}

export type Referenced = "queues" | "workbins" | "skills" | "schedules" | "agents" | "groups";

/** The documents that fields can name. */
export type References = Partial<Record<Referenced, Listed[]>>;

export async function readAll<Item extends Listed>(kind: string, signal: AbortSignal): Promise<Item[]> {
  const page = async (cursor?: string) =>
    (await request<ListPage<Item>>("GET", `/${kind}`, { query: { cursor, limit: largestPage }, signal })).data;
  return (await readPages(page)).items.sort((a, b) => a.name.localeCompare(b.name));
}

export async function readReferences(kinds: Referenced[], signal: AbortSignal): Promise<References> {
  return Object.fromEntries(await Promise.all(kinds.map(async (kind) => [kind, await readAll(kind, signal)])));
}

export function nameOf(list: Listed[] | undefined, id?: string | null): string {
  return list?.find((each) => each.id === id)?.name || id || "–";
}
