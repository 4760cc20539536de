/** The default alphabet of 3GPP TS 23.038, and its extension table. */
const gsmCharacter = /[\n\f\r -_a-~£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€]/u;

const needsUnicode = (character: string) => !gsmCharacter.test(character);

/** Names the characters that make an SMS Unicode. Each has its code point, because some are invisible or look like others. */
export function unicodeCharacters(text: string): string[] {
  const codePoint = (character: string) => character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0");
  return [...new Set(text)].filter(needsUnicode).map((each) => `${each} (U+${codePoint(each)})`);
}

/** Phones also make links of addresses without a scheme, such as example.com/offer. */
export function hasLink(text: string): boolean {
  return /https?:\/\/|www\.|\w\.[a-z]{2,}\/\S/i.test(text);
}

/** Splits a text into runs, so that those with Unicode characters can be marked. Whole runs keep emoji and words intact. */
export function splitByAlphabet(text: string): { start: number; text: string; isUnicode: boolean }[] {
  const runs: ReturnType<typeof splitByAlphabet> = [];
  for (const [start, character] of [...text].entries()) {
    const [last, isUnicode] = [runs.at(-1), needsUnicode(character)];
    if (last?.isUnicode === isUnicode) last.text += character;
    else runs.push({ start, text: character, isUnicode });
  }
  return runs;
}
