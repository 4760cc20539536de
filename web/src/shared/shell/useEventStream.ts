import { useEffect } from "react";
import { events, sessionState } from "../api";
import { useStore } from "../state";

/** Holds the tab's event stream open while the user is signed in. */
export function useEventStream(): void {
  const isSignedIn = useStore(sessionState).status === "signedIn";
  useEffect(() => {
    if (!isSignedIn) return;
    events.start();
    return () => events.stop();
  }, [isSignedIn]);
}
