/** Lets one of a browser's tabs have the phone, so that opening a link in a new tab does not move a call. */
export class TabLock {
  private request: AbortController | undefined;

  constructor(
    private readonly name: string,
    /** `hasWaited` is true if another tab has held the lock in the meantime. */
    private readonly onGranted: (hasWaited: boolean) => void,
    private readonly onWaiting: () => void,
  ) {}

  /** Takes the lock if it is free or `steals` is set, and otherwise waits for it. */
  acquire(steals: boolean): void {
    this.release();
    this.request = new AbortController();
    this.ask(steals ? { steal: true } : { ifAvailable: true }, this.request.signal);
  }

  release(): void {
    this.request?.abort();
  }

  private async ask(options: LockOptions, released: AbortSignal): Promise<void> {
    try {
      await navigator.locks.request(this.name, options, async (lock) => {
        if (!lock || released.aborted) return;
        const held = new Promise((resolve) => released.addEventListener("abort", resolve));
        this.onGranted(options.signal !== undefined);
        await held;
      });
    } catch (error) {
      // An AbortError means that the lock was stolen. Insecure pages, and frames without storage, have no locks.
      if ((error as Error).name !== "AbortError" && !released.aborted) return this.onGranted(false);
    }
    if (released.aborted) return;
    this.onWaiting();
    this.ask({ signal: released }, released);
  }
}
