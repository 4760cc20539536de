import { lazy } from "react";
import type { Session } from "../../../shared/api/generated";
import type { AreaSection } from "../../../shared/shell";
import { workbins, worktypes } from "./documents";

const allows = ({ clusterRoles }: Session) =>
  clusterRoles.some((role) => ["admin", "supervisor", "rulesAuthor"].includes(role));

export const worktypeSections: AreaSection[] = [
  { ...worktypes, allows, Page: lazy(async () => ({ default: (await import("./WorktypesPage")).WorktypesPage })) },
  { ...workbins, allows, Page: lazy(async () => ({ default: (await import("./WorkbinsPage")).WorkbinsPage })) },
];
