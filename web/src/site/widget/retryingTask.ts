import { ApiError, report } from "./api";
import { backoffMs } from "./logic/backoff";

/**
 * Runs idempotent work, never twice at once, and repeats it with back-off after a temporary failure.
 *
 * Calls of `run` during a run cause one more run. Retries continue until the task is stopped or the page is closed.
 */
export class RetryingTask {
  private isRunning = false;
  private isRequested = false;
  private isStopped = false;
  /** Whether the server has asked for the present pause, which `run` must not cut short. */
  private mustWait = false;
  private failures = 0;
  private lastStatus = 0;
  private wasOverload = false;
  private timer?: number;

  constructor(
    private readonly work: () => Promise<void>,
    private readonly onSettled: () => void,
  ) {}

  /** True from the second failure in a row, so that a single lost request shows no notice. */
  get isFailing(): boolean {
    return this.failures > 1 && !(this.mustWait && this.lastStatus === 429);
  }

  /** Whether it keeps failing because of the service, and not of the visitor's connection. */
  get isServerFailing(): boolean {
    return this.isFailing && this.lastStatus >= 500;
  }

  /** Whether the server has put off the last attempt because it is busy. */
  get isDeferred(): boolean {
    return this.failures > 0 && this.wasOverload;
  }

  run(): void {
    this.isRequested = true;
    if (!this.isRunning && !this.mustWait) void this.drain();
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
  }

  private async drain(): Promise<void> {
    clearTimeout(this.timer);
    this.isRunning = true;
    this.mustWait = false;
    while (this.isRequested && !this.isStopped) {
      this.isRequested = false;
      try {
        await this.work();
        this.failures = 0;
      } catch (error) {
        if (error instanceof ApiError && error.isTemporary) {
          this.retryLater(error);
          break;
        }
        this.failures = 0;
        report(error);
      }
    }
    this.isRunning = false;
    if (!this.isStopped) this.onSettled();
  }

  private retryLater(error: ApiError): void {
    this.failures += 1;
    this.lastStatus = error.status;
    this.wasOverload = error.isOverload;
    this.isRequested = true;
    this.mustWait = error.status === 429 || error.isOverload;
    const delay = Math.max(error.retryAfterMs * (1 + Math.random() / 2), backoffMs(this.failures, Math.random()));
    this.timer = window.setTimeout(() => void this.drain(), delay);
  }
}
