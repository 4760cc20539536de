import { type Catalogue, type Exit, exitsOf, type FlowDocument, isNext, type Step, startId } from "./document";
import { fieldsOf, itemsOf, setAt } from "./json";

type Place = Pick<Exit, "step" | "path">;

const indexOf = (flow: FlowDocument, step: string) => flow.steps.findIndex(({ id }) => id === step);

export function setField(flow: FlowDocument, step: string, path: readonly string[], value: unknown): FlowDocument {
  return setAt(flow, ["steps", String(indexOf(flow, step)), ...path], value);
}

function setExit(flow: FlowDocument, { step, path }: Place, target: string | undefined): FlowDocument {
  return step === startId ? setAt(flow, ["start"], target) : setField(flow, step, path.split("/"), target);
}

/** Points an exit at a step, or at none with "". A target that the order of the list implies is left out. */
export function connect(flow: FlowDocument, exit: Place, target: string): FlowDocument {
  const implied = exit.path === "next" ? (flow.steps[indexOf(flow, exit.step) + 1]?.id ?? "") : undefined;
  return setExit(flow, exit, target === (isNext(exit.path) ? implied : "") ? undefined : target);
}

/** Writes out the targets that the order of the list implies. */
export function withExplicitExits(flow: FlowDocument, catalogue: Catalogue): FlowDocument {
  return exitsOf(flow, catalogue).reduce((result, exit) => setExit(result, exit, exit.target || undefined), flow);
}

/** Replaces the list of steps, and connects the exits again, since the list's order implies some of them. */
function rewire(flow: FlowDocument, steps: readonly Step[], exits: readonly Exit[]): FlowDocument {
  return exits.reduce((result: FlowDocument, exit) => connect(result, exit, exit.target), { ...flow, steps });
}

/** Puts a step between an exit and its target. */
export function insertStep(flow: FlowDocument, catalogue: Catalogue, at: Exit, step: Step): FlowDocument {
  const steps = [...flow.steps];
  steps.splice(at.path === "next" ? indexOf(flow, at.step) + 1 : steps.length, 0, step);
  const onward = exitsOf({ ...flow, steps: [step] }, catalogue)
    .filter((exit) => exit.step === step.id && isNext(exit.path))
    .map((exit) => ({ ...exit, target: at.target }));
  return rewire(flow, steps, [...exitsOf(flow, catalogue), ...onward, { ...at, target: step.id }]);
}

/** Deletes a step. The exits that led to it continue where it did. */
export function deleteStep(flow: FlowDocument, catalogue: Catalogue, id: string): FlowDocument {
  const exits = exitsOf(flow, catalogue);
  const onward = exits.filter(({ step, path, target }) => step === id && isNext(path) && target !== id);
  const target = (onward.find(({ path }) => path === "next") ?? onward[0])?.target ?? "";
  const others = exits
    .filter(({ step }) => step !== id)
    .map((exit) => (exit.target === id ? { ...exit, target } : exit));
  return rewire(
    flow,
    flow.steps.filter((step) => step.id !== id),
    others,
  );
}

/** Changes a step's ID, also in the exits and tests that name it. */
export function renameStep(flow: FlowDocument, catalogue: Catalogue, id: string, newId: string): FlowDocument {
  const renamed = (name: string) => (name === id ? newId : name);
  const exits = exitsOf(flow, catalogue).map((exit) => ({
    ...exit,
    step: renamed(exit.step),
    target: renamed(exit.target),
  }));
  let result = rewire(flow, setField(flow, id, ["id"], newId).steps, exits);
  for (const [index, test] of itemsOf(flow.tests).map(fieldsOf).entries()) {
    const rename = (name: unknown, ...path: (string | number)[]) => {
      if (name === id) result = setAt(result, ["tests", index, ...path].map(String), newId);
    };
    for (const [position, given] of itemsOf(test.results).entries())
      rename(fieldsOf(given).step, "results", position, "step");
    for (const [position, name] of itemsOf(fieldsOf(test.expect).path).entries())
      rename(name, "expect", "path", position);
  }
  return result;
}
