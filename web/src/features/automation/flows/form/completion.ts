export interface Completion {
  variable: string;
  /** The field's text and caret after choosing it. */
  text: string;
  caret: number;
}

/** Returns the variables that fit at the caret: anywhere in an expression, or after `{{` in a template. */
export function completions(
  text: string,
  caret: number,
  isTemplate: boolean,
  variables: readonly string[],
): Completion[] {
  const [before, after] = [text.slice(0, caret), text.slice(caret).replace(/^[\w.]+/, "")];
  if (isTemplate && !isInBraces(before)) return [];
  const expression = isTemplate ? before.slice(before.lastIndexOf("{{") + 2) : before;
  if (/["']/.test(expression.replace(/"[^"]*"|'[^']*'/g, ""))) return [];
  const word = expression.split(/[^\w.]/).at(-1) ?? "";
  if (!word && !/(^|[\s(])$/.test(expression)) return [];
  const needsClosing = isTemplate && !/^[^{]*\}\}/.test(after);
  return variables
    .filter((variable) => `.${variable}`.toLowerCase().includes(`.${word.toLowerCase()}`))
    .map((variable) => {
      const start = before.slice(0, caret - word.length) + variable + (needsClosing ? "}}" : "");
      return { variable, text: start + (needsClosing ? text.slice(caret) : after), caret: start.length };
    })
    .filter((completion) => completion.text !== text);
}

export const isInBraces = (before: string) => before.lastIndexOf("{{") > before.lastIndexOf("}}");
