/** Lowercase letters that Unicode does not decompose, and characters that differ between keyboards. */
const replacements = new Map(
  "ßss æae œoe øo łl đd ðd þth ıi ħh ςσ ’' \u0629\u0647 \u0649\u064a \u06cc\u064a \u06a9\u0643"
    .split(" ")
    .map((pair) => [pair.slice(0, 1), pair.slice(1)]),
);

/** Returns a form under which texts are equal if they differ only in case and accents, like the server's `searchKey`. */
export function searchKey(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^ -~]/g, (each) => (each < "\u0700" && /\p{Mn}/u.test(each) ? "" : (replacements.get(each) ?? each)));
}

/** Returns whether a text contains what a user has typed into a filter. */
export function containsTyped(text: string, typed: string): boolean {
  return searchKey(text).includes(searchKey(typed.trim()));
}
