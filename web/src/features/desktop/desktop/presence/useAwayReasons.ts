import { useList, useSession } from "../../../../shared/api";
import type { AwayReason } from "../../../../shared/api/generated";

/** Returns the reasons that the agent can choose, by name. An idle desktop does not need them. */
export function useAwayReasons(isNeeded: boolean): AwayReason[] {
  const mayRead = useSession().permissions.includes("awayReasons.read");
  const { data = [] } = useList("/away-reasons", { isNeeded: isNeeded && mayRead });
  return [...data].sort((a, b) => a.name.localeCompare(b.name));
}
