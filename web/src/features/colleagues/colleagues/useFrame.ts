import { useEffect } from "react";
import { events, type ServerEvent } from "../../../shared/api";

/** Calls `reload` after each frame of this type, and whenever frames may have been missed. */
export function useFrame(wanted: ServerEvent["type"], reload: () => void): void {
  useEffect(
    () => events.subscribe(({ type }) => (type === wanted || type === "ready" || type === "reset") && reload()),
    [wanted, reload],
  );
}
