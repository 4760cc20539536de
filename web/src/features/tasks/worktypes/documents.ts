import workbinsIcon from "icons/archive.svg";
import worktypesIcon from "icons/clipboard-check.svg";
import type { Session, WorktypeInput } from "../../../shared/api/generated";
import type { Listed } from "../../../shared/editing";
import { t } from "./texts";

function describe(id: "worktypes" | "workbins", icon: string) {
  return {
    id,
    icon,
    path: `/automation/${id}`,
    title: t(id),
    newTitle: t(`new.${id}`),
    emptyTitle: t(`no.${id}`),
    about: t(`about.${id}`),
    deleteDescription: t(`delete.${id}`),
    canManage: ({ clusterRoles }: Session) => clusterRoles.includes("admin"),
  };
}

export const worktypes = describe("worktypes", worktypesIcon);
export const workbins = describe("workbins", workbinsIcon);

export type Draft = Partial<WorktypeInput> & { id?: string };

type Referenced = "queues" | "workbins" | "skills" | "schedules" | "agents" | "groups";

/** The documents that fields can name. */
export type References = Partial<Record<Referenced, Listed[]>>;
