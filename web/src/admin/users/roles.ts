import { api } from "../../api";
import { largestPage, readPages } from "../lists";
import { t } from "../texts";

export interface RoleChoice {
  id: string;
  name: string;
  hint?: string;
  /** Whether a user with this role is an agent in routing. */
  isAgent: boolean;
}

const builtIn = ["agent", "supervisor", "admin", "rulesAuthor", "reporting", "compliance", "integration"] as const;

/** Returns the built-in roles, then the custom ones. */
export async function loadRoles(signal: AbortSignal): Promise<RoleChoice[]> {
  const custom = await readPages((cursor) => api.get("/roles", { query: { limit: largestPage, cursor }, signal }));
  return [
    ...builtIn.map((id) => ({ id, name: t(`role.${id}`), hint: t(`role.${id}.hint`), isAgent: id === "agent" })),
    ...custom.items.map(({ id, name, clusterRoles }) => ({ id, name, isAgent: !!clusterRoles?.includes("agent") })),
  ];
}
