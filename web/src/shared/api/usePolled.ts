import { useEffect } from "react";
import { type Loaded, useLoad } from "./useLoad";

/** Like `useLoad`, and loads again shortly after each load has ended. An infinite pause stops that. */
export function usePolled<T>(
  load: (signal: AbortSignal) => Promise<T>,
  key: readonly unknown[],
  pauseMs = 2000,
  options: { keepPrevious?: boolean } = {},
): Loaded<T> & { isCurrent: boolean } {
  const result = useLoad(load, key, options);
  const { loading, reload } = result;
  useEffect(() => {
    if (!Number.isFinite(pauseMs)) return;
    const timer = setInterval(() => loading || document.hidden || reload(), pauseMs);
    return () => clearInterval(timer);
  }, [loading, reload, pauseMs]);
  return result;
}
