import { readList } from "../../../../shared/api";
import type { UserGrant } from "../../../../shared/api/generated";
import { t } from "../texts";

export interface RoleChoice {
  id: string;
  name: string;
  hint?: string;
  /** Whether a user with this role is an agent in routing. */
  isAgent: boolean;
}

type Rights = Pick<UserGrant, "roles" | "divisions">;

/** Adds the rights from groups and identity providers to a user's own. */
export function withGrants(own: Rights, grants: readonly UserGrant[]): Rights {
  const union = (field: keyof Rights) => [...new Set([own, ...grants].flatMap((rights) => rights[field]))];
  return { roles: union("roles"), divisions: union("divisions") };
}

export const builtIn = [
  "agent",
  "supervisor",
  "admin",
  "businessUser",
  "analyst",
  "qualityAdmin",
  "qualityEvaluator",
  "planner",
  "rulesAuthor",
  "reporting",
  "compliance",
  "integration",
] as const;

/** Returns the built-in roles, then the custom ones. */
export async function loadRoles(signal: AbortSignal): Promise<RoleChoice[]> {
  const custom = await readList("/roles", signal);
  return [
    ...builtIn.map((id) => ({ id, name: t(`role.${id}`), hint: t(`role.${id}.hint`), isAgent: id === "agent" })),
    ...custom.map(({ id, name, clusterRoles }) => ({ id, name, isAgent: !!clusterRoles?.includes("agent") })),
  ];
}
