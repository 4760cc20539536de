import { useEffect } from "react";
import { api, events, type Loaded, useLoad } from "../../../shared/api";
import type { InboxAlertList } from "../../../shared/api/generated";

const pageSize = 99;
/** The server's hints can be lost. */
const refreshMs = 60_000;

/** Loads a page of the user's alerts, and again whenever they change. */
export function useAlerts(state: "open" | "all", cursor?: string): Loaded<InboxAlertList> {
  const result = useLoad(
    (signal) => api.get("/alerts", { query: { state, cursor, limit: pageSize }, signal }),
    [state, cursor],
  );
  const { reload } = result;
  useEffect(() => events.subscribe(({ type }) => ["alerts", "ready", "reset"].includes(type) && reload()), [reload]);
  useEffect(() => {
    const timer = setInterval(reload, refreshMs);
    return () => clearInterval(timer);
  }, [reload]);
  return result;
}
