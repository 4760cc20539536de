import { api, hasStatus, readPages, usePolled } from "../../../shared/api";
import type { Wallboard } from "../../../shared/api/generated";
import { periodStart, useFilters } from "./filters";
import { agentRowLimit } from "./useBoard";

const pageSize = 1000;
const idsPerRequest = 100;

/** Returns the statistics of at least the listed agents, by id. */
export function useAgentStatistics({ agents, agentCount, agentMatches }: Wallboard) {
  const { queue, period } = useFilters();
  const isPart = typeof agentMatches === "number" && agentCount > agentRowLimit && agents.length <= agentRowLimit;
  const ids = isPart ? agents.map(({ id }) => id).sort() : undefined;
  // Nodes of an earlier release refuse a limit, so it is sent only where it is needed.
  const limit = agentCount > pageSize ? pageSize : undefined;
  const { data } = usePolled(
    async (signal) => {
      const query = { groupBy: "agent", queue, from: periodStart(period) };
      const readAll = () =>
        readPages((cursor) => api.get("/statistics", { query: { ...query, limit, cursor }, signal }));
      if (!ids) return [await readAll()];
      const parts = [ids.slice(0, idsPerRequest), ids.slice(idsPerRequest)].filter((part) => part.length > 0);
      try {
        return await Promise.all(
          parts.map((part) => api.get("/statistics", { query: { ...query, ids: part.join(",") }, signal })),
        );
      } catch (error) {
        // They refuse ids too.
        if (hasStatus(error, 400)) return [await readAll()];
        throw error;
      }
    },
    [queue, period, limit, ids],
    15_000,
    { keepPrevious: true },
  );
  return new Map(data?.flatMap(({ items }) => items).map((row) => [row.agent, row]));
}
