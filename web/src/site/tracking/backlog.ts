import type { VisitEvent } from "./protocol";

/** The server dates an event by its arrival, so an older one would distort the visit. */
const maxAgeMs = 300_000;

export interface Batch {
  visitor: string;
  requestId: string;
  events: VisitEvent[];
  /** The referrer and campaign of the page on which the events occurred. */
  origin: object;
}

/** Passes undelivered batches to the tab's next page. */
export class Backlog {
  private readonly key: string;

  constructor(site: string) {
    this.key = `tandem_events_${site}`;
  }

  /** Returns false if the storage is blocked or full. */
  save(batches: Batch[]): boolean {
    try {
      sessionStorage.setItem(this.key, JSON.stringify({ batches, until: Date.now() + maxAgeMs }));
      return true;
    } catch {
      return false;
    }
  }

  /** Removes all batches, and returns those of this visitor. */
  take(visitor?: string): Batch[] {
    try {
      const text = sessionStorage.getItem(this.key);
      sessionStorage.removeItem(this.key);
      const saved: { batches: Batch[]; until: number } | null = JSON.parse(text ?? "null");
      return saved && Date.now() < saved.until ? saved.batches.filter((batch) => batch.visitor === visitor) : [];
    } catch {
      return [];
    }
  }
}
