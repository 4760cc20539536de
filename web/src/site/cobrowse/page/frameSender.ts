import { ApiError, reasonOf, report } from "../../widget/api";
import { randomId } from "../../widget/logic/randomId";
import { RetryingTask } from "../../widget/retryingTask";
import type { Content, PageProblem } from "../format";
import { type Capture, PageTooLarge } from "./capture";

const intervalMs = 100;
/** Values and style rules that a script sets cause no event. */
const pollMs = 1000;
/** The pause after a reading is this many times as long as the reading, so a large page stays responsive. */
const restFactor = 8;
const activityIntervalMs = 5000;
const maxFrameBytes = 4_000_000;

interface Frame {
  page: string;
  sequence: number;
  snapshot: boolean;
  activity: boolean;
  content: string;
}

export interface FrameListener {
  post(frame: Frame): Promise<void>;
  /** The page has been read, and `problem` is up to date. */
  onRead(): void;
  /** The session may have ended. */
  onRefused(): void;
}

/** Sends the page, and then what differs from the frames before. One frame is in flight at a time. */
export class FrameSender {
  readonly page = randomId();
  problem?: PageProblem;
  hasInvalidSelector = false;
  private sequence = 0;
  /** The agent's nodes as JSON, with the view at 0. Undefined if the next frame has to be a snapshot. */
  private sent?: Map<number, string>;
  private unconfirmed?: Frame;
  private byteLimit = maxFrameBytes;
  private hasActivity = false;
  private activitySentAt = 0;
  private restUntil = 0;
  private timer?: number;
  private readonly poll = window.setInterval(() => this.schedule(), pollMs);
  private readonly task = new RetryingTask(
    () => this.send(),
    () => undefined,
  );

  constructor(
    private readonly capture: Capture,
    private readonly listener: FrameListener,
  ) {}

  schedule(): void {
    this.timer ??= window.setTimeout(() => {
      this.timer = undefined;
      this.task.run();
    }, this.restUntil - performance.now());
  }

  sendSnapshot(): void {
    this.sent = undefined;
    this.schedule();
  }

  noteActivity(): void {
    this.hasActivity = true;
    this.schedule();
  }

  stop(): void {
    this.task.stop();
    clearInterval(this.poll);
    clearTimeout(this.timer);
  }

  private async send(): Promise<void> {
    if (!this.unconfirmed && performance.now() < this.restUntil) return this.schedule();
    this.unconfirmed ??= this.nextFrame();
    const frame = this.unconfirmed;
    if (!frame) return;
    try {
      await this.listener.post(frame);
    } catch (error) {
      if (!(error instanceof ApiError) || error.isTemporary) throw error;
      // A proxy can have a lower limit than the server.
      if (error.status === 413) this.byteLimit = 0.9 * bytesOf(frame.content);
      else if (frame.snapshot) this.listener.onRefused();
      if (frame.snapshot) this.restUntil = performance.now() + pollMs;
      this.sendSnapshot();
    }
    this.unconfirmed = undefined;
  }

  private nextFrame(): Frame | undefined {
    const began = performance.now();
    const [before, hadProblem] = [this.sent, this.problem];
    const snapshot = !before || hadProblem !== undefined;
    let content = this.read(snapshot ? new Map() : before);
    this.restUntil = performance.now() + Math.max(intervalMs, restFactor * (performance.now() - began));
    this.listener.onRead();
    if (this.problem) {
      this.sent = new Map();
      if (before && hadProblem === this.problem) return undefined;
      content = JSON.stringify({ problem: this.problem });
    }
    const activity = this.hasActivity;
    if (content === "{}" && !(activity && Date.now() > this.activitySentAt + activityIntervalMs)) return undefined;
    if (activity) this.activitySentAt = Date.now();
    this.hasActivity = false;
    return { page: this.page, sequence: ++this.sequence, snapshot: snapshot || !!this.problem, activity, content };
  }

  /** Returns the JSON of what differs from `known`, or sets `problem`. */
  private read(known: Map<number, string>): string {
    const earlier = this.problem;
    this.problem = this.hasInvalidSelector ? "invalidSelector" : undefined;
    if (this.problem) return "";
    try {
      const sent = new Map<number, string>();
      const differs = (id: number, value: object) => sent.set(id, JSON.stringify(value)).get(id) !== known.get(id);
      const nodes = this.capture.read().filter((node) => differs(node.id, node));
      const { view } = this.capture;
      const content: Content = { view: differs(0, view) ? view : undefined, nodes: nodes[0] && nodes };
      const text = JSON.stringify(content);
      if (bytesOf(text) > this.byteLimit) throw new PageTooLarge();
      this.sent = sent;
      return text;
    } catch (error) {
      this.problem = error instanceof PageTooLarge ? "tooLarge" : "unreadable";
      const reason = error instanceof PageTooLarge ? "It is too large." : reasonOf(error);
      if (this.problem !== earlier) report(`co-browse cannot share this page. ${reason}`);
      return "";
    }
  }
}

/** Returns the size of a text as a field of a JSON request. */
function bytesOf(text: string): number {
  return new TextEncoder().encode(JSON.stringify(text)).length;
}
