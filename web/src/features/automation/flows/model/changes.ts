import { type Catalogue, type FlowDocument, startId } from "./document";
import { withExplicitExits } from "./edits";
import { fieldsOf, itemsOf, leaves, textOf } from "./json";

export interface StepChange {
  /** The flow's own fields count as those of its start. */
  step: string;
  kind: "added" | "removed" | "changed";
  fields: { path: string; before?: string; after?: string }[];
}

function partsOf(flow: FlowDocument, catalogue: Catalogue): Map<string, Map<string, string>> {
  const { steps, tests, ...settings } = withExplicitExits(flow, catalogue);
  const byName = itemsOf(tests)
    .map(fieldsOf)
    .map(({ name, ...test }) => [
      textOf(name),
      leaves(test)
        .sort()
        .map((leaf) => leaf.join(": "))
        .join(", "),
    ]);
  const parts = [{ ...settings, tests: Object.fromEntries(byName), id: startId }, ...steps];
  return new Map(parts.map(({ id, ...fields }) => [id, new Map(leaves(fields))]));
}

/** Compares two flows step by step. The order of steps and fields counts only where it changes a path. */
export function changesBetween(older: FlowDocument, newer: FlowDocument, catalogue: Catalogue): StepChange[] {
  const [oldParts, newParts] = [partsOf(older, catalogue), partsOf(newer, catalogue)];
  return [...new Set([...newParts.keys(), ...oldParts.keys()])].flatMap((step) => {
    const [old, next] = [oldParts.get(step), newParts.get(step)];
    const fields = [...new Set([...(next?.keys() ?? []), ...(old?.keys() ?? [])])]
      .map((path) => ({ path, before: old?.get(path), after: next?.get(path) }))
      .filter(({ before, after }) => before !== after);
    return fields.length > 0 ? [{ step, kind: old && next ? "changed" : old ? "removed" : "added", fields }] : [];
  });
}
