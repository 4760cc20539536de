import { api, largestPage, readPages, useLoad } from "../../../shared/api";
import type { Queue } from "../../../shared/api/generated";
import { byName } from "./model";

/** Returns all of the user's queues by name, whatever the filters are. The list is empty until it has loaded. */
export function useQueues(): Queue[] {
  const { data } = useLoad(
    (signal) => readPages((cursor) => api.get("/queues", { query: { cursor, limit: largestPage }, signal })),
    [],
  );
  return [...(data?.items ?? [])].sort(byName);
}
