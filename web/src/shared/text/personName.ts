/** Reads a person's name as `PersonName` does on the server. Both are tested with `tests/personNames.json`. */

const set = (words: string) => new Set(words.split(/\s+/));
const titles = set(`mr mrs ms miss mx dr prof sir dame rev herr frau med rer nat ing dipl dipl-ing mag mme mlle monsieur
  madame sr sra srta dra sig dott dottssa dhr mevr drs ir`);
const suffixes = set("jr sr ii iii iv phd md mba esq msc bsc cpa rn dds");
const particles = set("van von de der den del della di da dos du la le ten ter zu al el bin");
const businessWords = set(`& inc ltd llc llp plc corp co gmbh ag kg sarl srl bv team support sales service marketing
  billing accounts ceo cfo cto manager director`);
const wordLimit = 16;

export interface PersonName {
  /** The name with the surname last. */
  full: string;
  /** Absent if the text has none, as “Dr. Berg”, “A. Berg”, a company and an address do not. */
  first?: string;
}

const wordsOf = (text: string) => text.split(/\s+/).filter(Boolean);
const key = (word: string) => word.toLowerCase().replaceAll(".", "");
const isBusiness = (words: string[]) => words.some((word) => businessWords.has(key(word)));

function isSurname(words: string[], others: string[]): boolean {
  const own = words.filter((word) => !particles.has(key(word)) && !titles.has(key(word)));
  const all = [...words, ...others];
  return own.length <= 2 && !isBusiness(all) && !/\p{N}/u.test(all.join(""));
}

/** Without a comma, the surname comes first in East Asian scripts, and if it alone is in capitals. */
function surnameLast(words: string[]): string[] {
  const [one = "", other = ""] = words;
  const isEastAsian = /^[\u3005-\ud7af]+$/.test(one + other);
  const isMarked = (one.match(/\p{Lu}/gu)?.length ?? 0) > 2 && !/\p{Ll}/u.test(one) && /\p{Ll}/u.test(other);
  return words.length === 2 && (isEastAsian || isMarked) ? [other, one] : words;
}

function firstName(words: string[]): string | undefined {
  const isInitial = (word: string) => /^([^.]{1,2}\.)+$|^[\p{Lu}\p{Ll}]$/u.test(word);
  const start = words.findIndex((word) => !isInitial(word) && !titles.has(key(word)));
  const first = words[start];
  if (!first || isBusiness(words)) return undefined;
  return start > 0 && (start === words.length - 1 || particles.has(key(first))) ? undefined : first;
}

export function readName(text: string): PersonName {
  const written = wordsOf(text);
  const full = written.join(" ");
  if (written.length > wordLimit || text.includes("@")) return { full };
  // A remark follows the name, as in “Berg, Anna (Sales)”.
  const [name = ""] = text.replaceAll('"', "").split(/[([|]/);
  const all = name
    .split(/[,，]/)
    .map(wordsOf)
    .filter((words) => words.length > 0);
  const added = all.slice(1).filter((words) => words.every((word) => suffixes.has(key(word))));
  const [before = [], after, ...more] = all.filter((words) => !added.includes(words));
  if (!after || more.length > 0 || !isSurname(before, after)) return { full, first: firstName(surnameLast(before)) };
  const usual = [...after, ...before];
  return { full: [usual, ...added].map((words) => words.join(" ")).join(", "), first: firstName(usual) };
}
