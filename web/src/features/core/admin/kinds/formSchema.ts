import type { KindDescriptor } from "../../../../shared/api/generated";
import { fieldHints, mediaNames } from "./fieldHints";
import type { Schema } from "./schema";

type Source = Schema & { $ref?: string; anyOf?: Source[]; components?: { schemas: Record<string, Source> } };

/** Turns a catalogue's schema into that of a form: without `$ref` and alternatives, and with the fields' hints. */
export function formSchema({ id, schema, secrets }: KindDescriptor): Schema {
  const { components, ...root } = schema as Source;
  const resolve = ({ $ref, anyOf, ...own }: Source): Schema => {
    if ($ref) return { ...resolve(components?.schemas[$ref.split("/").pop() ?? ""] ?? {}), ...own };
    const options = anyOf?.map(resolve) ?? [];
    // Where a short form exists beside an object, the server returns the object.
    return { ...(options.find((option) => option.properties) ?? options[0]), ...own };
  };
  const build = (source: Source, path: string[]): Schema => {
    const result = resolve(source);
    if (result.items) result.items = build(result.items, [...path, "item"]);
    if (result.properties) {
      const fields = Object.entries(result.properties).filter(([name]) => path.length > 1 || name !== "id");
      result.properties = Object.fromEntries(fields.map(([name, field]) => [name, build(field, [...path, name])]));
      result.switchable = !!result.required;
    }
    result.writeOnly = path.length === 2 && secrets.includes(path[1] ?? "");
    result.title ??= mediaNames[path.at(-1) ?? ""];
    const names = path.map((name, index) => (index > 1 && mediaNames[name] ? "*" : name));
    // The kind's own name is no field, and a longer path overrides a shorter one.
    const suffixes = path.length > 1 ? names.map((_, index) => names.slice(index).join(".")).reverse() : [];
    return Object.assign(result, ...suffixes.map((suffix) => fieldHints[suffix]));
  };
  return build(root, [id]);
}
