import type { Mark, Node } from "prosemirror-model";
import { blockMarkup, escaped, lineMarkup, spaced } from "./markup";
import { childrenOf, marks, nodes } from "./schema";

/** Returns a picture's address for the HTML, or nothing while it is not stored. */
export type AddressOf = (source: string) => string | undefined;

const tags: Record<string, string> = {
  quote: "blockquote",
  bullets: "ul",
  numbers: "ol",
  item: "li",
  link: "a",
  strike: "s",
  bold: "b",
  italic: "i",
  underline: "u",
};

const startOf = ({ attrs }: Node) => Number(attrs.start ?? 1);

export function isEmpty(doc: Node): boolean {
  return doc.childCount === 1 && doc.firstChild?.type === nodes.line && doc.firstChild.childCount === 0;
}

export function toHtml(doc: Node, addressOf: AddressOf): string {
  const leaf = ({ type, text, attrs }: Node) => {
    if (type !== nodes.picture) return text === undefined ? "<br>" : spaced(text);
    const address = addressOf(String(attrs.src));
    return address ? `<img src="${escaped(address)}" alt="${escaped(String(attrs.alt))}">` : "";
  };
  const inline = (children: Node[], depth: number): string =>
    runs(children, (node) => node.marks[depth])
      .map(({ mark, run }) => {
        if (!mark) return run.map(leaf).join("");
        const tag = tags[mark.type.name];
        const address = mark.attrs.href ? ` href="${escaped(String(mark.attrs.href))}"` : "";
        return `<${tag}${address}>${inline(run, depth + 1)}</${tag}>`;
      })
      .join("");
  const block = (node: Node): string => {
    if (node.isTextblock) return lineMarkup(inline(childrenOf(node), 0));
    return blockMarkup(tags[node.type.name] ?? "", childrenOf(node).map(block).join(""), startOf(node));
  };
  return isEmpty(doc) ? "" : childrenOf(doc).map(block).join("");
}

/** Returns the text in the form in which the server derives it from the HTML. */
export function toText(doc: Node, addressOf: AddressOf): string {
  const leaf = ({ type, text, attrs }: Node) => {
    if (type !== nodes.picture) return text?.replaceAll("\u00a0", " ") ?? "\n";
    return addressOf(String(attrs.src)) ? `[${attrs.alt || "Picture"}]` : "";
  };
  const struck = (children: Node[]) =>
    runs(children, (node) => marks.strike.isInSet(node.marks))
      .map(({ mark, run }) => (mark ? `~${run.map(leaf).join("")}~` : run.map(leaf).join("")))
      .join("");
  const inline = (line: Node) =>
    runs(childrenOf(line), (node) => marks.link.isInSet(node.marks)).map(({ mark, run }) => {
      const [label, href] = [struck(run), String(mark?.attrs.href ?? "")];
      const isShown = label.includes(".") && (href.endsWith(label) || href.endsWith(`${label}/`));
      return href.startsWith("http") && !isShown ? `${label} (${href})` : label;
    });
  const lines = (node: Node): string[] => {
    if (node.isTextblock) return inline(node).join("").split("\n");
    const parts = childrenOf(node).map(lines);
    if (node.type === nodes.quote) return ["", ...parts.flat().map((line) => line && `> ${line}`), ""];
    if (node.type !== nodes.bullets && node.type !== nodes.numbers) return parts.flat();
    return parts.flatMap((item, index) => {
      const marker = node.type === nodes.bullets ? "- " : `${startOf(node) + index}. `;
      return item.map((line, position) => line && (position === 0 ? marker : "   ") + line);
    });
  };
  return lines(doc)
    .join("\n")
    .replace(/\n{3,}/g, "\n\n");
}

/** Groups neighbours that have the same mark. */
function runs(children: Node[], markOf: (node: Node) => Mark | undefined) {
  const groups: { mark: Mark | undefined; run: Node[] }[] = [];
  for (const child of children) {
    const [mark, last] = [markOf(child), groups.at(-1)];
    if (last && (mark && last.mark ? mark.isInSet([last.mark]) : mark === last.mark)) last.run.push(child);
    else groups.push({ mark, run: [child] });
  }
  return groups;
}
