import { formatNumber } from "./format";

/** A text with `{name}` parameters, or its plural forms, chosen by the parameter `count`. */
type Entry = string | ({ readonly other: string } & { readonly [Form in Intl.LDMLPluralRule]?: string });

type NamesIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;
type Values<E> = E extends string
  ? Record<NamesIn<E>, string | number>
  : Record<NamesIn<E[keyof E]>, string | number> & { count: number };
type Arguments<E> = [keyof Values<E>] extends [never] ? [] : [values: Values<E>];

/** The catalogues are English, whatever the locale of dates and numbers. */
const pluralRules = new Intl.PluralRules("en");

/**
 * Returns the lookup function for a feature's texts. Pass them `as const`, so that tsc checks keys and parameters.
 * Numbers are formatted for the user's locale.
 */
export function defineTexts<Texts extends Record<string, Entry>>(texts: Texts) {
  return <Key extends keyof Texts>(key: Key, ...parameters: Arguments<Texts[Key]>): string => {
    const entry = texts[key] as Entry;
    const values: Record<string, string | number> = parameters[0] ?? {};
    const text = typeof entry === "string" ? entry : (entry[pluralRules.select(Number(values.count))] ?? entry.other);
    return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => {
      const value = values[name] ?? placeholder;
      return typeof value === "number" ? formatNumber(value) : value;
    });
  };
}
