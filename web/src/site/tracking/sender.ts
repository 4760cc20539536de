import { randomId } from "../widget/logic/randomId";
import { attempt, report, withRetries } from "./http";
import type { Receipt, VisitEvent } from "./protocol";

const maxEventsPerBatch = 20;
/** In UTF-16 units. In UTF-8 it stays below the 64 KB that the server and a `keepalive` request allow. */
const maxBatchLength = 15_000;
const maxWaitingBatches = 10;

interface Batch {
  visitor: string;
  requestId: string;
  events: VisitEvent[];
}

/** Sends events in order, one request at a time. Those that occur meanwhile form the next batch. */
export class Sender {
  /** Resolves when every batch so far is sent or given up. */
  done: Promise<unknown>;
  private waiting: Batch[] = [];
  /** The batch that can still take events. */
  private open?: Batch;
  private inFlight?: Batch;
  private last?: Batch;

  /** `context` returns the fields that each request adds to its batch. Nothing is sent before `start` resolves. */
  constructor(
    private readonly url: string,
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
    if (open?.visitor === visitor && fits) {
      open.events = events;
    } else if (this.waiting.length < maxWaitingBatches) {
      this.open = { visitor, requestId: randomId(), events: [event] };
      this.enqueue(this.open);
    }
  }

  /** Repeats the last request, which stores nothing again but returns the offer for the present context. */
  repeat(): void {
    if (this.last && this.waiting.every((batch) => batch === this.last)) this.enqueue({ ...this.last });
  }

  /** Sends everything at once, because the page is about to be left. */
  flush(): void {
    for (const batch of this.waiting) if (batch !== this.inFlight) void this.post(batch);
    this.discard();
  }

  discard(): void {
    this.waiting = [];
    this.open = undefined;
    this.last = undefined;
  }

  private enqueue(batch: Batch): void {
    this.waiting.push(batch);
    this.done = this.done.then(() => this.deliver(batch));
  }

  private async deliver(batch: Batch): Promise<void> {
    const isWanted = () => this.waiting.includes(batch);
    const send = async () => {
      if (this.open === batch) this.open = undefined;
      this.last = batch;
      this.inFlight = batch;
      const response = await this.post(batch);
      this.inFlight = undefined;
      return response;
    };
    const receipt = await withRetries<Receipt>(send, isWanted).catch(report);
    if (!isWanted()) return;
    this.waiting.shift();
    if (receipt) this.onReceipt(receipt, batch.visitor);
  }

  private post(batch: Batch): Promise<Response | undefined> {
    return attempt(this.url, { ...batch, ...this.context() });
  }
}
