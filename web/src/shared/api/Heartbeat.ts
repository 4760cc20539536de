const intervalMs = 3000;

/**
 * Makes a socket send something every 3 s, with as few pongs as possible. A machine that has taken over the server's
 * address resets the connection only when the page sends.
 */
export class Heartbeat {
  private timer: number | undefined;
  private hasBeaten = false;

  constructor(private readonly sendPong: () => void) {}

  start(): void {
    this.timer = window.setInterval(() => this.beat(), intervalMs);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  /** A ping needs its own reply only where the browser slows timers down, as in a hidden tab. */
  answerPing(): void {
    if (!this.hasBeaten) this.sendPong();
    this.hasBeaten = false;
  }

  private beat(): void {
    this.hasBeaten = true;
    this.sendPong();
  }
}
