import { randomId } from "../widget/logic/randomId";
import { type Backlog, type Batch, maxAgeMs } from "./backlog";
import { attempt, isTemporary, report, withRetries } from "./http";
import type { Receipt, VisitEvent } from "./protocol";

const maxEventsPerBatch = 20;
/** In UTF-16 units. In UTF-8 it stays below the 64 KB that the server and a `keepalive` request allow. */
const maxBatchLength = 15_000;
/** More than the backlog holds, which leaves room for this page's events. */
const maxWaitingBatches = 30;
/** The events of a batch share its time. */
const maxBatchSpanMs = 60_000;
/** The server dates a younger batch by its arrival. */
const lateAfterMs = 5000;

/** Sends events in order, one request at a time. Those that occur meanwhile form the next batch. */
export class Sender {
  /** Resolves when every batch so far is sent or given up. */
  done: Promise<unknown>;
  private waiting: Batch[] = [];
  /** The batch that can still take events. */
  private open?: Batch;
  private inFlight?: Batch;
  private last?: Batch;
  private confirmed?: Batch;
  private time = 0;

  /** `context` returns the fields that each request adds to its batch. Nothing is sent before `start` resolves. */
  constructor(
    private readonly url: string,
    private readonly origin: object,
    private readonly backlog: Backlog,
    private readonly visitor: () => string | undefined,
    start: Promise<unknown>,
    private readonly context: () => object,
    private readonly onReceipt: (receipt: Receipt, visitor: string) => void,
  ) {
    this.done = start;
  }

  get isIdle(): boolean {
    return this.waiting.length === 0;
  }

  add(visitor: string, event: VisitEvent): void {
    const { open } = this;
    const events = [...(open?.events ?? []), event];
    const fits = events.length <= maxEventsPerBatch && JSON.stringify(events).length <= maxBatchLength;
    if (open?.visitor === visitor && fits && !open.isSaved && Date.now() - open.time < maxBatchSpanMs) {
      open.events = events;
    } else if (this.waiting.length < maxWaitingBatches) {
      this.time = Math.max(Date.now(), this.time + 1);
      this.open = { visitor, requestId: randomId(), events: [event], origin: this.origin, time: this.time };
      this.enqueue(this.open);
    }
  }

  /** Repeats the last request, which stores nothing again but returns the offer for the present context. */
  repeat(): void {
    if (this.last && this.waiting.every((batch) => batch === this.last)) this.enqueue(this.last);
  }

  /** Continues with the batches that no page has delivered. */
  resume(): void {
    for (const batch of this.backlog.retain(this.visitor())) {
      const isWaiting = this.waiting.some(({ requestId }) => requestId === batch.requestId);
      if (!isWaiting && this.waiting.length < maxWaitingBatches) this.enqueue(batch);
    }
  }

  /** Saves the unconfirmed batches for a later page. */
  save(batches = this.waiting): void {
    for (const batch of batches) {
      if (batch !== this.confirmed && batch.visitor === this.visitor()) this.backlog.save(batch);
    }
  }

  /** Sends everything at once as the page is left. No response will arrive, so it also saves everything. */
  flush(): void {
    this.save();
    for (const batch of this.waiting) if (batch !== this.inFlight) void this.post(batch);
    this.clear();
  }

  discard(): void {
    this.backlog.retain();
    this.clear();
  }

  private clear(): void {
    this.waiting = [];
    this.open = undefined;
    this.last = undefined;
  }

  private enqueue(batch: Batch): void {
    this.waiting.push(batch);
    this.done = this.done.then(() => this.deliver(batch));
  }

  private async deliver(batch: Batch): Promise<void> {
    const isWanted = () => {
      // Another tab may have withdrawn the consent.
      if (!this.visitor()) this.discard();
      return this.waiting.includes(batch);
    };
    const send = async () => {
      if (this.open === batch) this.open = undefined;
      this.last = batch;
      this.inFlight = batch;
      const response = await this.post(batch);
      this.inFlight = undefined;
      if (!isTemporary(response)) {
        this.confirmed = batch;
        this.backlog.remove(batch);
      } else if (isWanted()) {
        this.save([batch]);
      }
      return response;
    };
    const receipt = await withRetries<Receipt>(send, isWanted).catch(report);
    if (!isWanted()) return;
    this.waiting.shift();
    // The receipt of another page's batch can name an earlier visit.
    if (receipt && batch.origin === this.origin) this.onReceipt(receipt, batch.visitor);
  }

  private async post({ time, isSaved, ...batch }: Batch): Promise<Response | undefined> {
    const body = { ...batch, ...this.context() };
    const age = Math.max(0, Math.min(Date.now() - time, maxAgeMs));
    if (isSaved || age > lateAfterMs) {
      const response = await attempt(this.url, { ...body, ageMilliseconds: age });
      // A server of release 5f47f1c refuses the age.
      if (response?.status !== 422) return response;
    }
    return attempt(this.url, body);
  }
}
