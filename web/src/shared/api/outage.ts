import { Store } from "../state";

/** Whether the server works without its database. The event stream sets it. */
export const isDegraded = new Store(false);

/** The number of results on the page that the server is too busy or too slow to renew. */
export const outdatedLoads = new Store(0);

/** Whether a response on this page has left out items that the cluster cannot read. */
export const hasUnreadableItems = new Store(false);
