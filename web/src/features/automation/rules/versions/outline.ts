import {
  type Details,
  describeValues,
  type SchemaDocument,
  type TableColumn,
  type TableDocument,
  textOf,
} from "../model";
import { describeConstraints, describeType } from "../schema/describe";
import { cellsOf } from "../sheet/edits";
import { t } from "../texts";
import type { Line } from "./compare";

/** A document as labelled texts, for comparing. */
export interface Outline {
  settings: Map<string, string>;
  lines: Line[];
}

type Labelled = [label: string, text: string];

const detailsOf = (document: Details) =>
  (["name", "description", "division"] as const).map((field): Labelled => [t(field), document[field] ?? ""]);

/** Numbers repeated labels, because an attribute can have two columns and test cases can share a name. */
function distinct(entries: Labelled[]): Map<string, string> {
  const result = new Map<string, string>();
  for (const [label, text] of entries) {
    let free = label;
    for (let number = 2; result.has(free); number++) free = `${label} (${number})`;
    result.set(free, text);
  }
  return result;
}

/** Describes the settings of a column that differ from the usual ones. */
export function describeColumn({ comparator, priorities, default: fallback }: TableColumn): string {
  return [
    comparator && comparator !== "equals" && t(`comparator.${comparator}`),
    textOf(fallback) && t("defaultIs", { value: textOf(fallback) }),
    priorities?.join(" > "),
  ]
    .filter(Boolean)
    .join(" · ");
}

export function outlineTable(table: TableDocument): Outline {
  const columns = [...table.inputs, ...table.outputs];
  const settings = distinct([
    ...detailsOf(table),
    [t("schema"), table.schema],
    [t("hitPolicy"), t(`policy.${table.hitPolicy}`)],
    ...(["inputs", "outputs"] as const).map(
      (side): Labelled => [t(`${side}.title`), table[side].map(({ attribute }) => attribute).join(", ")],
    ),
    ...columns.map((column): Labelled => [t("columnNamed", { name: column.attribute }), describeColumn(column)]),
    ...table.testCases.map(
      ({ name, inputs, expected }): Labelled => [
        t("testNamed", { name }),
        `${describeValues(inputs)} → ${expected.map(describeValues).join("; ") || t("noMatch")}`,
      ],
    ),
  ]);
  const lines = table.rows.map((row) => ({
    // Imported rows have no IDs, and are recognized by their content.
    keys: [
      row.id,
      ...[cellsOf(row), row.when, [...row.then, row.note]].map((cells) => cells.filter(Boolean).join("\t") || "-"),
    ],
    cells: distinct(cellsOf(row).map((text, index) => [columns[index]?.attribute ?? t("note"), text])),
  }));
  return { settings, lines };
}

export function outlineSchema(schema: SchemaDocument): Outline {
  const lines = schema.attributes.map((attribute) => ({
    keys: [attribute.name],
    cells: new Map([
      [t("name"), attribute.name],
      [t("type"), describeType(attribute)],
      [t("attributeDetails"), describeConstraints(attribute)],
      [t("description"), attribute.description ?? ""],
    ]),
  }));
  return { settings: new Map(detailsOf(schema)), lines };
}
