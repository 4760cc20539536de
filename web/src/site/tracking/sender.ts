import { randomId } from "../widget/logic/randomId";
import type { Backlog, Batch } from "./backlog";
import { attempt, report, withRetries } from "./http";
import type { Receipt, VisitEvent } from "./protocol";

const maxEventsPerBatch = 20;
/** In UTF-16 units. In UTF-8 it stays below the 64 KB that the server and a `keepalive` request allow. */
const maxBatchLength = 15_000;
const maxWaitingBatches = 10;
/** Saved batches that are also sent, in case no page follows. The server recognizes only the last four repetitions. */
const maxRepeatedBatches = 2;

/** Sends events in order, one request at a time. Those that occur meanwhile form the next batch. */
export class Sender {
  /** Resolves when every batch so far is sent or given up. */
  done: Promise<unknown>;
  private waiting: Batch[] = [];
  /** The batch that can still take events. */
  private open?: Batch;
  private inFlight?: Batch;
  private last?: Batch;
  /** True from a failed request until no batch waits. */
  private isBehind = false;

  /** `context` returns the fields that each request adds to its batch. Nothing is sent before `start` resolves. */
  constructor(
    private readonly url: string,
    private readonly origin: object,
    private readonly backlog: Backlog,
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
      this.open = { visitor, requestId: randomId(), events: [event], origin: this.origin };
      this.enqueue(this.open);
    }
  }

  /** Repeats the last request, which stores nothing again but returns the offer for the present context. */
  repeat(): void {
    if (this.last && this.waiting.every((batch) => batch === this.last)) this.enqueue({ ...this.last });
  }

  /** Continues with the batches that the previous page could not deliver. */
  resume(visitor?: string): void {
    for (const batch of this.backlog.take(visitor)) {
      this.isBehind = true;
      this.enqueue(batch);
    }
  }

  /** Sends everything at once as the page is left, or saves it for the next page if requests are failing. */
  flush(): void {
    const isSaved = this.isBehind && this.backlog.save(this.waiting);
    const batches = isSaved ? this.waiting.slice(0, maxRepeatedBatches) : this.waiting;
    for (const batch of batches) if (batch !== this.inFlight) void this.post(batch);
    this.clear();
  }

  discard(): void {
    this.backlog.take();
    this.clear();
  }

  private clear(): void {
    this.isBehind = false;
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
      if (!response?.ok && isWanted()) this.isBehind = true;
      return response;
    };
    const receipt = await withRetries<Receipt>(send, isWanted).catch(report);
    if (!isWanted()) return;
    this.waiting.shift();
    if (this.isIdle) this.isBehind = false;
    if (receipt) this.onReceipt(receipt, batch.visitor);
  }

  private post(batch: Batch): Promise<Response | undefined> {
    return attempt(this.url, { ...batch, ...this.context() });
  }
}
