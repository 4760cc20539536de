import { useEffect } from "react";
import { type Loaded, useLoad } from "../../api";

const pollMilliseconds = 2000;

/** Like `useLoad`, and loads again shortly after each load has ended. */
export function usePolled<T>(load: (signal: AbortSignal) => Promise<T>, key: readonly unknown[]): Loaded<T> {
  const result = useLoad(load, key);
  const { loading, reload } = result;
  useEffect(() => {
    const timer = setInterval(() => loading || document.hidden || reload(), pollMilliseconds);
    return () => clearInterval(timer);
  }, [loading, reload]);
  return result;
}
