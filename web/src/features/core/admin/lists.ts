/** Returns the list with `item` added or removed. */
export function toggled<Item>(list: readonly Item[], item: Item, included: boolean): Item[] {
  const others = list.filter((each) => each !== item);
  return included ? [...others, item] : others;
}

/** Returns whether every word of the query occurs in one of the texts. */
export function matches(query: string, texts: readonly unknown[]): boolean {
  const all = texts.join("\n").toLowerCase();
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => all.includes(word));
}
