/** The default alphabet of 3GPP TS 23.038, and its extension, whose characters take two septets. */
const basic = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/;
const extension = /[\f^{}\\[~\]|€]/;

/** Counts the messages that a text takes. No part ends within an escape sequence or a surrogate pair. */
export function smsParts(text: string): { count: number; isUnicode: boolean } {
  const characters = [...text];
  const isUnicode = characters.some((each) => !basic.test(each) && !extension.test(each));
  const widths = characters.map((each) => (!isUnicode && extension.test(each) ? 2 : each.length));
  const [single, part] = isUnicode ? [70, 67] : [160, 153];
  const size = widths.reduce((sum, width) => sum + width, 0) > single ? part : single;
  let [count, used] = [1, 0];
  for (const width of widths) {
    if (used + width > size) [count, used] = [count + 1, 0];
    used += width;
  }
  return { count, isUnicode };
}
