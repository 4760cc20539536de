import type { VisitEvent } from "./protocol";

/** The server takes no older events. */
export const maxAgeMs = 7 * 86_400_000;
const maxSavedBatches = 20;

export interface Batch {
  visitor: string;
  requestId: string;
  events: VisitEvent[];
  /** The referrer and campaign of the page on which the events occurred. */
  origin: object;
  /** Of the first event, by the browser's clock. A page's batches have rising times. */
  time: number;
  /** Another page may send it too. */
  isSaved?: boolean;
}

/** Retains unconfirmed batches for later pages. Each has its own key, so that tabs cannot overwrite each other's. */
export class Backlog {
  private readonly prefix: string;

  constructor(site: string) {
    this.prefix = `tandem_events_${site}:`;
  }

  save(batch: Batch): void {
    batch.isSaved = true;
    // An offer appears only after the response to this event, which a later page would receive.
    const events = batch.events.filter(({ type }) => type !== "offerShown");
    if (events.length === 0 || this.keys.length >= maxSavedBatches) return;
    ifPossible(() => localStorage.setItem(this.prefix + batch.requestId, JSON.stringify({ ...batch, events })));
  }

  remove(batch: Batch): void {
    ifPossible(() => localStorage.removeItem(this.prefix + batch.requestId));
  }

  /** Returns this visitor's recent batches, the oldest first, and removes all others. */
  retain(visitor?: string): Batch[] {
    const batches: Batch[] = [];
    for (const key of this.keys) {
      const batch = ifPossible<Batch>(() => JSON.parse(localStorage[key]));
      if (visitor && batch?.visitor === visitor && Date.now() - batch.time < maxAgeMs) batches.push(batch);
      else localStorage.removeItem(key);
    }
    return batches.sort((a, b) => a.time - b.time);
  }

  private get keys(): string[] {
    return ifPossible(() => Object.keys(localStorage).filter((key) => key.startsWith(this.prefix))) ?? [];
  }
}

/** The storage can be blocked, full or damaged. */
function ifPossible<Result>(use: () => Result): Result | undefined {
  try {
    return use();
  } catch {
    return undefined;
  }
}
