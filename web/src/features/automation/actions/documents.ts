import { readList } from "../../../shared/api";
import type { Integration } from "../../../shared/api/generated";
import type { DocumentKind } from "../../../shared/editing";
import { t } from "./texts";

export const listPaths = { "data-actions": "/automation/actions", integrations: "/automation/integrations" };
export type Kind = keyof typeof listPaths;

export const managePermission = "dataActions.manage";

export const documentKind = (id: Kind): DocumentKind => ({
  id,
  path: listPaths[id],
  title: t(id),
  newTitle: t(`new.${id}`),
  deleteDescription: t(`delete.${id}`),
  canManage: ({ permissions }) => permissions.includes(managePermission),
});

export const pathOf = (kind: Kind, id: string) => `${listPaths[kind]}/${id}`;

export const isDatabase = (integration?: Partial<Integration>) => !!integration?.baseUrl?.startsWith("postgres");

export function readIntegrations(signal: AbortSignal): Promise<Integration[]> {
  return readList("/integrations", signal);
}
