/**
 * Turns Word's list paragraphs into lists. Word copies an item as a paragraph that has its level in a style and its
 * marker as text. An item with a letter or an outline number stays a line, so that its marker does not change.
 *
 * @param html has passed `withoutStyles`.
 */
export function withWordLists(html: string): string {
  if (!html.includes("mso-list:")) return html;
  const { body } = new DOMParser().parseFromString(html, "text/html");
  /** The lists that the next item can continue, the outermost first. */
  let open: { level: number; list: HTMLElement }[] = [];
  for (const paragraph of Array.from(body.querySelectorAll("p[data-style*='mso-list:']"))) {
    const marker = paragraph.querySelector("[data-style*='mso-list:Ignore']");
    const [isItem, number] = /^(?:(\d{1,6})[.)]|\D)$/.exec(marker?.textContent?.trim() ?? "") ?? [];
    if (!isItem) continue;
    const level = Number(/level(\d)/.exec(paragraph.getAttribute("data-style") ?? "")?.[1] ?? 1);
    const isAdjacent = paragraph.previousElementSibling === open[0]?.list;
    open = isAdjacent ? open.filter((each) => each.level <= level) : [];
    const sibling = open.at(-1)?.level === level ? open.pop()?.list : undefined;
    const list = sibling && nextNumber(sibling) === number ? sibling : newList(paragraph, number, open.at(-1)?.list);
    open.push({ level, list });
    marker?.remove();
    list.appendChild(body.ownerDocument.createElement("li")).append(paragraph);
  }
  return new XMLSerializer().serializeToString(body);
}

function nextNumber(list: HTMLElement): string | undefined {
  return list.tagName === "OL" ? String(Number(list.getAttribute("start")) + list.childElementCount) : undefined;
}

function newList(paragraph: Element, start: string | undefined, parent: HTMLElement | undefined): HTMLElement {
  const list = paragraph.ownerDocument.createElement(start ? "ol" : "ul");
  if (start) list.setAttribute("start", start);
  if (parent) parent.lastElementChild?.append(list);
  else paragraph.before(list);
  return list;
}
