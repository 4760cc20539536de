/** The documents of the routes below /widget/cobrowse. */

export interface SharingState {
  state: "requested" | "active" | "ended";
  control: "readOnly" | "requested" | "granted";
  endReason?: string;
  agentName: string;
  needsSnapshot: boolean;
  lastCommand: number;
  maskedElements: string[];
  blockedControls: string[];
}

export interface Command {
  type: "highlight" | "draw" | "clear" | "click" | "input" | "scroll";
  page: string;
  node?: number;
  value?: string;
  points?: number[];
}

/** The part of a session that this tab stores, so that it continues on the next page. */
export interface SavedSharing {
  token: string;
  /** Counts the pages that this tab has loaded in the session. */
  load?: number;
  /** The customer's own decision. The server's state alone never gives control. */
  hasGranted?: boolean;
  /** The customer has stopped, and the server may not know yet. */
  isStopped?: boolean;
  /** A page is using the token. A tab that finds this has copied the storage of another tab. */
  isInUse?: boolean;
}
