import type { Macro, MacroAction, TransferTargets } from "../../../../shared/api/generated";
import { fillPlaceholders, firstPlaceholder } from "../model/placeholders";
import { takesOffers } from "../model/presence";
import { t } from "./texts";

/** An action as it will run in one conversation. The wrap-up of an `end` is a step of its own, which can fail alone. */
export interface Step extends Omit<MacroAction, "type"> {
  type: MacroAction["type"] | "wrapUp";
  /** The name of its queue, agent, labels or code. */
  name?: string;
  isChosen: boolean;
  isDone?: boolean;
  /** The idempotency key of its attempts. It changes only after a definite refusal. */
  key?: string;
  /** Why it cannot run, as far as that was known when the macro was opened. */
  obstacle?: string;
  failure?: string;
}

/** The documents that a macro refers to, by id, and the values of the placeholders. */
export interface MacroContext {
  values: ReadonlyMap<string, string>;
  responses: ReadonlyMap<string, string>;
  labels: ReadonlyMap<string, string>;
  targets?: TransferTargets;
  /** Those of the conversation's queue. */
  codes: ReadonlyMap<string, string>;
}

export const hasText = ({ type }: Step) => type === "reply" || type === "insert" || type === "note";
export const leaves = ({ type }: Step) => type === "transfer" || type === "snooze" || type === "end";
export const isPending = ({ isChosen, isDone }: Step) => isChosen && !isDone;

export function planSteps({ actions }: Pick<Macro, "actions">, context: MacroContext): Step[] {
  return actions.flatMap((action): Step[] => {
    const { response, labels, queue, agent, wrapUpCode } = action;
    const step: Step = { ...action, isChosen: true };
    if (hasText(step)) {
      const template = response ? context.responses.get(response) : action.text;
      step.text = fillPlaceholders(template ?? "", context.values);
    }
    if (labels) step.name = labels.map((id) => context.labels.get(id) ?? id).join(", ");
    if (queue || agent) return [{ ...step, ...targetOf(action, context.targets) }];
    if (!wrapUpCode) return [step];
    const code = context.codes.get(wrapUpCode);
    const obstacle = code ? undefined : t("codeMissing");
    return [step, { type: "wrapUp", wrapUpCode, name: code ?? wrapUpCode, isChosen: true, obstacle }];
  });
}

/** A transfer is the last step, so its refusal would come after the reply that announces it. */
function targetOf({ queue, agent }: MacroAction, targets?: TransferTargets): Pick<Step, "name" | "obstacle"> {
  const colleague = targets?.agents.find(({ id }) => id === agent);
  const name = (colleague ?? targets?.queues.find(({ id }) => id === queue))?.name;
  if (!name) return { name: queue ?? agent ?? "", obstacle: targets?.more ? undefined : t("targetMissing") };
  return { name, obstacle: colleague && !takesOffers(colleague) ? t("targetAway", { name }) : undefined };
}

/** Returns why a step's text cannot be used. An inserted text may keep placeholders, because the agent edits it. */
export function textObstacle(step: Step): string | undefined {
  if (!hasText(step)) return undefined;
  if (!step.text?.trim()) return t("blank");
  const placeholder = step.type === "insert" ? undefined : firstPlaceholder(step.text);
  return placeholder && t("unfilled", { placeholder: placeholder.text });
}
