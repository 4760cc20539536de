import { api, usePolled } from "../../../../shared/api";
import { refreshMs } from "../parts";

/** Reads the user's published schedule, starting today. */
export function useOwnSchedule(days: number) {
  return usePolled((signal) => api.get("/my-schedule", { query: { days }, signal }), [days], refreshMs);
}
