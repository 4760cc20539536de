import type { FlowFinding } from "../../../../shared/api/generated";
import type { ListedProblem } from "../../../../shared/editing";
import { labelOf } from "../../../../shared/text";
import { t } from "../texts";
import { type Catalogue, type FieldSchema, type FlowDocument, startId } from "./document";
import { fieldsOf, itemsOf, pointerParts, textOf } from "./json";

export interface Problem extends ListedProblem {
  pointer: string;
  /** The start stands for the flow's own fields. Absent for a problem of a test. */
  step?: string;
  /** The field within the step. */
  path: string[];
  /** Set for YAML that cannot be read, which has no pointer. */
  line?: number;
}

export const asSentence = (text: string) =>
  text.charAt(0).toUpperCase() + text.slice(1) + (/[.?]$/.test(text) ? "" : ".");

/** Returns the labels of a field and its parents, as the form shows them. */
export function fieldLabels(schema: FieldSchema | undefined, [name, ...rest]: readonly string[]): string[] {
  if (name === undefined) return [];
  const field = schema?.items ?? schema?.properties?.[name];
  return [schema?.items ? String(Number(name) + 1) : (field?.title ?? name), ...fieldLabels(field, rest)];
}

export function toProblem(
  { severity, pointer, detail, line, column }: FlowFinding,
  flow: FlowDocument,
  catalogue: Catalogue,
): Problem {
  const [root = "", index, ...path] = pointerParts(pointer);
  const text = /^(is|has|must|needs|cannot|occurs|closes|leads|makes) /.test(detail)
    ? t("aboutThis", { detail })
    : detail;
  const message = asSentence(line && column ? t("atPosition", { line, column, detail }) : text);
  const common = { severity, pointer, message, path };
  if (root === "tests")
    return { ...common, place: t("testNamed", { name: textOf(fieldsOf(itemsOf(flow.tests)[Number(index)]).name) }) };
  const step = root === "steps" ? flow.steps[Number(index)] : undefined;
  if (!step) return { ...common, step: startId, path: pointerParts(pointer), place: labelOf(root) };
  return {
    ...common,
    step: step.id,
    place: [step.id, ...fieldLabels(catalogue.get(step.type)?.schema, path)].join(" › "),
  };
}

export const toneOf = (problems: readonly ListedProblem[]) =>
  problems.some(({ severity }) => severity === "error") ? "danger" : "warning";
