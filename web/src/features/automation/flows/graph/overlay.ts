import type { FlowEvent } from "../../../../shared/api/generated";
import type { Tone } from "../../../../shared/ui";
import { type Exit, exitKey, startId } from "../model/document";

/** Things drawn on a graph: a run's path, counts, problems or changes. Exits are named by `exitKey`. */
export interface Overlay {
  /** Steps and exits. */
  visited?: ReadonlySet<string>;
  /** The step to keep in view. */
  current?: string;
  counts?: ReadonlyMap<string, number>;
  badges?: readonly { step: string; tone: Tone; text: string }[];
}

export const startExit = exitKey({ step: startId, path: "next" });

/** The steps of a called flow are written `flow/step`. */
const isOwn = (step: string) => !step.includes("/");

export function runOverlay(visits: readonly Pick<FlowEvent, "step" | "exit">[]): Overlay {
  const own = visits.filter(({ step }) => isOwn(step));
  const keys = own.flatMap(({ step, exit }) => [step, exitKey({ step, path: exit ?? "" })]);
  return { visited: new Set([startId, startExit, ...keys]), current: own.at(-1)?.step };
}

/** A test's path has no exits, so every exit between two consecutive steps is marked. */
export function pathOverlay(path: readonly string[], exits: readonly Exit[]): Overlay {
  return runOverlay(
    path.filter(isOwn).flatMap((step, index, own) => {
      const taken = exits.filter((exit) => exit.step === step && exit.target === own[index + 1]);
      return [{ step }, ...taken.map(({ path }) => ({ step, exit: path }))];
    }),
  );
}
