import { t } from "../texts";
import type { Catalogue, StepType } from "./document";

export const isForItems = ({ kind }: { kind?: unknown; name?: unknown }) => kind === "workItem";

/** Returns the types of step as a flow for work items has them: without the parts that need a conversation. */
export function catalogueForItems(catalogue: Catalogue): Catalogue {
  const adapt = (step: StepType): StepType => {
    if (step.type === "end") return { ...step, summary: t("items.end") };
    if (step.type !== "set") return step;
    const { attributes, ...properties } = step.schema.properties ?? {};
    return { ...step, summary: t("items.set"), description: "", schema: { ...step.schema, properties } };
  };
  return new Map([...catalogue].map(([type, step]) => [type, adapt(step)]));
}
