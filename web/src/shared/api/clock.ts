import { useEffect, useState } from "react";

let offsetMs = 0;

/** Sets the clock from the server's time in a response that has just arrived. */
export function synchronizeClock(serverTime: string): void {
  offsetMs = Date.parse(serverTime) - Date.now();
}

/** Returns the server's time in milliseconds. Countdowns use it because the user's own clock may be wrong. */
export function serverNow(): number {
  return Date.now() + offsetMs;
}

/** Returns the server's time, and renders the component again at the given interval. */
export function useServerNow(intervalMs = 1000): number {
  const [, setTicks] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTicks((ticks) => ticks + 1), intervalMs);
    return () => clearInterval(timer);
  }, [intervalMs]);
  return serverNow();
}
