type RefreshFrame = { type: "refresh"; subjects: string[]; number: number };
type StateFrame = { subject: string; number: number; value?: unknown };
type Receiver = (value: unknown) => void;

/** The `refresh` and `state` frames of a socket. */
export class Pushes {
  private available: readonly string[] = [];
  private readonly followed = new Map<string, { number: number; receive: Receiver }>();
  private unsent: string[] = [];
  private number = 0;

  constructor(private readonly send: (frame: RefreshFrame) => void) {}

  /** Sets the subjects that the server pushes: none without a connection, or if its release has no pushes. */
  setAvailable(subjects: readonly string[]): void {
    this.available = subjects;
    for (const subject of this.followed.keys()) if (!this.has(subject)) this.deliver(subject, undefined);
  }

  has(subject: string): boolean {
    return this.available.includes(subject);
  }

  /** Passes on each value whose read begins after this call, and last null or undefined. */
  refresh(subject: string, receive: Receiver): void {
    if (this.unsent.push(subject) === 1) {
      const number = ++this.number;
      queueMicrotask(() => this.send({ type: "refresh", subjects: this.unsent.splice(0), number }));
    }
    if (this.followed.get(subject)?.receive !== receive) this.deliver(subject, null);
    this.followed.set(subject, { number: this.number, receive });
  }

  receive({ subject, number, value }: StateFrame): void {
    if (number >= (this.followed.get(subject)?.number ?? Infinity)) this.deliver(subject, value ?? null);
  }

  /** Null is a change without its value, and undefined the loss of the subject. Both end its pushes. */
  private deliver(subject: string, value: unknown): void {
    const entry = this.followed.get(subject);
    if (!value) this.followed.delete(subject);
    entry?.receive(value);
  }
}

/** A document that comes from the socket if possible, and over HTTP otherwise. No result is older than the last. */
export class PushedDocument<Value> {
  /** Whether changes arrive by themselves, so that hints and polls are not needed. */
  isFollowed = false;
  private isStale = true;
  private latest: Value | undefined;
  private onReply: (() => void) | undefined;

  /** `onChange` must lead to a call of `read`. */
  constructor(
    private readonly pushes: Pushes,
    private readonly subject: string,
    private readonly request: () => Promise<Value>,
    private readonly onChange: () => void,
  ) {}

  /** Makes the next `read` ask the server. */
  invalidate(): void {
    this.isStale = true;
  }

  /** Calls must not overlap. */
  async read(): Promise<Value> {
    const needsRefresh = this.isStale && this.pushes.has(this.subject);
    this.isStale = false;
    if (needsRefresh) {
      this.isFollowed = true;
      await new Promise<void>((resolve) => {
        this.onReply = resolve;
        this.pushes.refresh(this.subject, this.receive);
      });
    }
    return this.latest ?? this.request();
  }

  private readonly receive: Receiver = (value) => {
    const onReply = this.onReply;
    this.onReply = undefined;
    this.latest = (value as Value | null) ?? undefined;
    this.isFollowed = this.latest !== undefined;
    if (onReply) onReply();
    else if (value !== undefined) this.onChange();
  };
}
