import { t } from "../texts";
import { itemsOf, propertiesOf, type Schema, shapeOf } from "./schema";

/** A document as the form holds it. Numbers and JSON stay text, so that nothing typed is lost before it is valid. */
export type Draft = string | boolean | Draft[] | DraftObject;
export type DraftObject = { [name: string]: Draft };

/** Returns the draft of a stored value, or of a new one if `value` is absent. */
export function toDraft(schema: Schema, value?: unknown): Draft {
  const isAbsent = value === undefined || value === null;
  switch (shapeOf(schema)) {
    case "object": {
      const fields = (value ?? {}) as Record<string, unknown>;
      return Object.fromEntries(propertiesOf(schema).map(({ name, schema }) => [name, toDraft(schema, fields[name])]));
    }
    case "array": {
      const items = itemsOf(schema);
      const blanks = items.enum || items["x-references"] ? 0 : (schema.minItems ?? 0);
      const list = (value ?? schema.default ?? Array.from({ length: blanks })) as unknown[];
      return list.map((item) => toDraft(items, item));
    }
    case "boolean":
      return (value ?? schema.default) === true;
    case "json":
      return isAbsent ? "" : JSON.stringify(value, null, 2);
    default:
      return String((schema.enum || storesEmptyText(schema) ? (value ?? schema.default) : value) ?? "");
  }
}

/**
 * Converts a draft to the document to store, leaving out optional values that are empty. `problems` has messages by
 * JSON pointer for the mistakes that need no server to find.
 */
export function toDocument(schema: Schema, draft: Draft): { document: unknown; problems: Record<string, string> } {
  const problems: Record<string, string> = {};
  const convert = (schema: Schema, draft: Draft, pointer: string, required: boolean): unknown => {
    if (typeof draft === "boolean") return draft;
    if (isBlank(draft) && storesEmptyText(schema)) return "";
    if (isBlank(draft) && !required) return undefined;
    if (typeof draft === "string") {
      const { value, problem } = parse(schema, draft);
      if (problem) problems[pointer] = problem;
      return value;
    }
    if (Array.isArray(draft)) {
      const count = schema.minItems ?? 0;
      if (draft.length < count) problems[pointer] = t("tooFew", { count });
      return draft.map((item, index) => convert(itemsOf(schema), item, `${pointer}/${index}`, true));
    }
    return Object.fromEntries(
      propertiesOf(schema).map(({ name, schema, required }) => [
        name,
        convert(schema, draft[name] ?? "", `${pointer}/${name}`, required),
      ]),
    );
  };
  return { document: convert(schema, draft, "", true), problems };
}

/** Leaving such a text out would bring its default back, so the user could never clear it. */
export function storesEmptyText(schema: Schema): boolean {
  return schema.minLength === 0 && schema.default !== undefined;
}

function isBlank(draft: Draft): boolean {
  if (typeof draft === "string") return draft.trim() === "";
  if (typeof draft === "boolean") return !draft;
  return Array.isArray(draft) ? draft.length === 0 : Object.values(draft).every(isBlank);
}

function parse(schema: Schema, text: string): { value?: unknown; problem?: string } {
  const shape = shapeOf(schema);
  if (isBlank(text)) return { problem: t("required") };
  if (shape === "json") {
    try {
      return { value: JSON.parse(text) };
    } catch {
      return { problem: t("notJson") };
    }
  }
  if (shape === "string") {
    const value = schema["x-widget"] === "multiline" ? text : text.trim();
    const maximum = schema.maxLength ?? Number.POSITIVE_INFINITY;
    return [...value].length > maximum ? { problem: t("tooLong", { maximum }) } : { value };
  }
  const value = Number(text);
  const { minimum = Number.NEGATIVE_INFINITY, maximum = Number.POSITIVE_INFINITY } = schema;
  if (shape === "integer" && !Number.isInteger(value)) return { problem: t("notInteger") };
  if (!Number.isFinite(value)) return { problem: t("notNumber") };
  if (value < minimum) return { problem: t("tooSmall", { minimum }) };
  return value > maximum ? { problem: t("tooLarge", { maximum }) } : { value };
}
