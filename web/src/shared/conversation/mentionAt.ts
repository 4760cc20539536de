/** At most two words after an `@` that begins a word, so that mail addresses are left alone. */
const pattern = /(?:^|[^\p{Lu}\p{Ll}0-9_])@([^\s@]{0,40}(?: [^\s@]{0,40})?)$/u;
const longestMention = 83;

/** Returns the mention that is being typed before the cursor: the position of its `@`, and the text after that. */
export function mentionAt(text: string, cursor: number): { start: number; query: string } | undefined {
  const query = pattern.exec(text.slice(Math.max(0, cursor - longestMention), cursor))?.[1];
  return query === undefined || query.startsWith(" ") ? undefined : { start: cursor - query.length - 1, query };
}
