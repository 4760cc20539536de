/** The documents of the routes below /widget/cobrowse. */

import type * as Api from "../../../shared/api/generated";
import type { WithoutNull } from "../../widget/protocol";

export type SharingState = WithoutNull<Api.CoBrowseSharing>;
export type Command = WithoutNull<Api.CoBrowseCommand>;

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
