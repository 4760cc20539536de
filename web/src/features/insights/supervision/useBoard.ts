import { useRef } from "react";
import { api, usePolled, withNewParameters } from "../../../shared/api";
import { useQueryParameter } from "../../../shared/router";
import { useDebounced } from "../../../shared/state";
import { periodStart, useFilters, type View } from "./filters";
import { statuses } from "./model";

export const agentRowLimit = 200;
const allAgents = 100_000;
const serverSorts = ["name", "-name", "status", "-status", "time", "-time"] as const;

/** Polls the wallboard, with only the agents that the view shows. `isSelecting` holds while they are outdated. */
export function useBoard(view: View) {
  const { queue, mediaType, period } = useFilters();
  const search = useQueryParameter("q")[0].trim().slice(0, 200);
  const settledSearch = useDebounced(search, 150);
  const [status] = useQueryParameter("status");
  const [sort] = useQueryParameter("sort");
  const agentSort = serverSorts.find((each) => each === (sort || "status"));
  const selection =
    view === "agents"
      ? {
          agentLimit: agentSort ? agentRowLimit : allAgents,
          agentName: settledSearch || undefined,
          agentStatus: statuses.find((each) => each === status),
          agentSort,
        }
      : { agentLimit: 0 };
  const query = { queue, mediaType: view === "agents" || view === "continuity" ? undefined : mediaType };
  const scope = JSON.stringify([query, period, view === "agents"]);
  const last = useRef({ scope, isLong: false });
  const board = usePolled(
    async (signal) => {
      const read = await withNewParameters(selection, (added) =>
        api.get("/wallboard", { query: { ...query, ...added, from: periodStart(period) }, signal }),
      );
      if (!signal.aborted) last.current = { scope, isLong: !agentSort && read.agents.length > agentRowLimit };
      return read;
    },
    [scope, selection],
    last.current.isLong ? 10_000 : undefined,
    { keepPrevious: last.current.scope === scope },
  );
  return { ...board, isSelecting: !board.isCurrent || search !== settledSearch };
}
