import { useCallback, useEffect, useState } from "react";
import { useLatest, useStore } from "../state";
import { isTemporary } from "./error";
import { connectionState } from "./events";
import { isDegraded, outdatedLoads } from "./outage";

const retryMs = 10_000;

export interface Loaded<T> {
  /** The last result for the present key. It stays while a reload runs or fails. */
  data: T | undefined;
  error: unknown;
  loading: boolean;
  reload: () => void;
}

interface Outcome<T> {
  key?: string;
  round?: number;
  data?: T;
  error?: unknown;
}

/**
 * Loads data, and again whenever a value in `key` changes. A superseded load is aborted and its result ignored.
 * A failed load is repeated when the connection, the database or the session returns. While a temporary failure
 * leaves old data on the page, the load is repeated and the shell shows a warning.
 *
 * @param keepPrevious Retain the previous key's data until the new data arrives, as a search result should.
 *   `isCurrent` is false meanwhile.
 */
export function useLoad<T>(
  load: (signal: AbortSignal) => Promise<T>,
  key: readonly unknown[],
  { keepPrevious = false } = {},
): Loaded<T> & { isCurrent: boolean } {
  const currentKey = JSON.stringify(key);
  const latestLoad = useLatest(load);
  const [round, setRound] = useState(0);
  const [outcome, setOutcome] = useState<Outcome<T>>({});
  const reload = useCallback(() => setRound((count) => count + 1), []);

  useEffect(() => {
    const controller = new AbortController();
    const settle = (result: Outcome<T>) => {
      if (controller.signal.aborted) return;
      setOutcome((last) => ({
        key: currentKey,
        round,
        data: last.key === currentKey ? last.data : undefined,
        ...result,
      }));
    };
    latestLoad(controller.signal).then(
      (data) => settle({ data }),
      (error: unknown) => settle({ error }),
    );
    return () => controller.abort();
  }, [currentKey, round, latestLoad]);

  const isLive = useStore(connectionState) === "live";
  const hasOutage = useStore(isDegraded);
  const reloadIfFailed = useLatest(() => outcome.error !== undefined && reload());
  useEffect(() => {
    if (isLive) reloadIfFailed();
  }, [isLive, reloadIfFailed]);
  useEffect(() => {
    if (!hasOutage) reloadIfFailed();
  }, [hasOutage, reloadIfFailed]);

  const isCurrent = outcome.key === currentKey;
  const loading = !isCurrent || outcome.round !== round;
  useOutdated(isCurrent && outcome.data !== undefined && isTemporary(outcome.error), () => loading || reload());
  return {
    data: isCurrent || keepPrevious ? outcome.data : undefined,
    error: loading ? undefined : outcome.error,
    loading,
    isCurrent,
    reload,
  };
}

function useOutdated(isOutdated: boolean, retry: () => void): void {
  const latestRetry = useLatest(retry);
  useEffect(() => {
    if (!isOutdated) return;
    const timer = setInterval(() => document.hidden || latestRetry(), retryMs);
    outdatedLoads.set(outdatedLoads.get() + 1);
    return () => {
      clearInterval(timer);
      outdatedLoads.set(outdatedLoads.get() - 1);
    };
  }, [isOutdated, latestRetry]);
}
