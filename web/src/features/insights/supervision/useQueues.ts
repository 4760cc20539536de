import { useList } from "../../../shared/api";
import type { Queue } from "../../../shared/api/generated";
import { byName } from "./model";

/** Returns all of the user's queues by name, whatever the filters are. The list is empty until it has loaded. */
export function useQueues(): Queue[] {
  return [...(useList("/queues").data ?? [])].sort(byName);
}
