import { useCallback, useLayoutEffect, useRef } from "react";

/** Returns a function with a fixed identity that always calls the newest `callback`. */
export function useLatest<A extends unknown[], R>(callback: (...values: A) => R): (...values: A) => R {
  const latest = useRef(callback);
  useLayoutEffect(() => {
    latest.current = callback;
  });
  return useCallback((...values: A) => latest.current(...values), []);
}
