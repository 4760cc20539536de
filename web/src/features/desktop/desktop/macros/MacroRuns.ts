import { ApiError, errorMessage, randomId } from "../../../../shared/api";
import { SavedValues, Store } from "../../../../shared/state";
import { toast } from "../../../../shared/ui";
import { isTemporary } from "../model/outgoing";
import { closeAndMoveOn, moveOn } from "../navigation";
import type { Desktop } from "../state/Desktop";
import { obstacleOf, perform } from "./perform";
import { isPending, type Step } from "./steps";
import { t } from "./texts";

/** A macro in one conversation, from its preview until it has finished or the agent gives it up. */
export interface MacroRun {
  name: string;
  description?: string;
  steps: readonly Step[];
  /** Absent during the preview. */
  startedAt?: number;
  /** The index of the step that is being performed. */
  current?: number;
}

/** The cluster remembers an idempotency key for a day. After that, a repetition could double a reply. */
const resumeLimitMs = 20 * 3_600_000;
const instances = new WeakMap<Desktop, MacroRuns>();

/** Runs macros, at most one in each conversation. A run that has started is saved, so that it outlasts a reload. */
export class MacroRuns {
  readonly runs = new Store<ReadonlyMap<string, MacroRun>>(new Map());
  private readonly saved: SavedValues<MacroRun>;

  static of(desktop: Desktop): MacroRuns {
    const runs = instances.get(desktop) ?? new MacroRuns(desktop);
    instances.set(desktop, runs);
    return runs;
  }

  private constructor(private readonly desktop: Desktop) {
    this.saved = new SavedValues(desktop.me, "macro");
    for (const [id, { current, ...run }] of this.saved.readAll()) {
      const steps = run.steps.map((step, index) =>
        index === current && !step.isDone ? { ...step, failure: t("interrupted") } : step,
      );
      this.set(id, Date.now() - (run.startedAt ?? 0) < resumeLimitMs ? { ...run, steps } : undefined);
    }
  }

  set(conversation: string, run: MacroRun | undefined): void {
    const runs = new Map(this.runs.get());
    if (run) runs.set(conversation, run);
    else runs.delete(conversation);
    if (run?.startedAt) this.saved.write(conversation, run);
    else this.saved.delete(conversation);
    this.runs.set(runs);
  }

  changeStep(conversation: string, index: number, change: Partial<Step>): void {
    const steps = this.runs.get().get(conversation)?.steps ?? [];
    this.change(conversation, { steps: steps.map((step, at) => (at === index ? { ...step, ...change } : step)) });
  }

  /** Performs the chosen steps that are not done, and stops at the first failure. */
  async run(id: string): Promise<void> {
    const run = this.runs.get().get(id);
    if (!run || run.current !== undefined) return;
    for (const [index, step] of run.steps.entries()) {
      if (!isPending(step)) continue;
      this.change(id, { startedAt: run.startedAt ?? Date.now(), current: index });
      const failure = await this.attempt(id, index, step, run.steps);
      if (failure === undefined) continue;
      this.change(id, { current: undefined });
      return toast(t("stopped", { name: run.name, reason: failure }), "warning");
    }
    this.set(id, undefined);
    toast(t("finished", { name: run.name }));
    // After a transfer or a plain end, the conversation stays on screen for its wrap-up.
    const last = run.steps.filter(({ isChosen }) => isChosen).at(-1)?.type;
    if (last === "snooze") moveOn(this.desktop, id);
    if (last === "wrapUp" && !this.desktop.find(id)?.segment) await closeAndMoveOn(this.desktop, id);
  }

  /** Returns the reason if the step has failed. */
  private async attempt(id: string, index: number, step: Step, all: readonly Step[]): Promise<string | undefined> {
    const key = step.key ?? randomId();
    try {
      const work = this.desktop.find(id);
      const obstacle = work ? obstacleOf(this.desktop, work, step, all) : t("cannotLeave");
      if (!work || obstacle) throw new ApiError(409, { detail: obstacle });
      this.changeStep(id, index, { key, failure: undefined });
      await perform(this.desktop, work, step, key);
      this.changeStep(id, index, { isDone: true });
      return undefined;
    } catch (error) {
      const isRefused = error instanceof ApiError && !isTemporary(error.status);
      // A step has no fields at which their errors could appear.
      const failure = (isRefused && error.details.join(" ")) || errorMessage(error);
      this.changeStep(id, index, { failure, key: isRefused ? undefined : key });
      return failure;
    }
  }

  private change(conversation: string, change: Partial<MacroRun>): void {
    const run = this.runs.get().get(conversation);
    if (run) this.set(conversation, { ...run, ...change });
  }
}
