/** The contract between widget.js and cobrowse.js, which are separate bundles. */

import type { BrowserStorage } from "./browserStorage";
import type { Palette } from "./logic/color";

/** The property of `window` in which cobrowse.js puts its factory. */
export const scriptKey = Symbol.for("tandem-cobrowse");
/** The key of the session in the tab's storage. */
export const sharingKey = "cobrowse";

export interface Invitation {
  session?: string;
  agentName?: string;
}

export interface CoBrowseHost {
  apiBase: string;
  deploymentPath: string;
  storage: BrowserStorage;
  /** The fields that have been password fields. */
  passwords: WeakSet<object>;
  /** Returns the token of the chat's session. */
  token(): string | undefined;
  palette(): Palette;
}

export interface CoBrowseScript {
  /** Shows the agent's request, or removes it if there is none. */
  invite(invitation: Invitation): void;
  askForKey(): void;
  /** Continues the session that an earlier page of this tab has left. */
  resume(): void;
  stop(): void;
}
