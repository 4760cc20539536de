import { Store } from "../state";
import type { Session } from "./generated";

/** `expired` retains the session, so that the pages and their drafts stay mounted while the user signs in again. */
export type SessionState =
  | { status: "unknown" | "signedOut"; session?: undefined }
  | { status: "signedIn" | "expired"; session: Session };

export const sessionState = new Store<SessionState>({ status: "unknown" });

/** Records that the server no longer accepts the session cookie. */
export function expireSession(): void {
  const { status, session } = sessionState.get();
  if (status === "signedIn") sessionState.set({ status: "expired", session });
}

/** The token of an embedded desktop, which it sends in place of the session cookie. */
export const bearerToken = new Store<string | undefined>(undefined);
