import { Fragment, type Mark, type Node, type ParseRule, DOMParser as Parser, Schema, Slice } from "prosemirror-model";
import { type MarkupNode, parseChatMarkup } from "../text/chatMarkup";
import { splitLinks } from "../text/links";
import { linkAddress, withoutStyles } from "./markup";

const lineTags = "div, p, tr, h1, h2, h3, h4, h5, h6, pre";
const styleOf = (element: HTMLElement) => element.getAttribute("data-style") ?? "";
const when = (isMatch: boolean) => (isMatch ? null : false);

function styled(pattern: RegExp): ParseRule {
  return { tag: "[data-style]", consuming: false, getAttrs: (element) => when(pattern.test(styleOf(element))) };
}

/** Pasted HTML keeps only what is listed here. */
export const schema = new Schema({
  nodes: {
    doc: { content: "block+" },
    line: {
      content: "inline*",
      group: "block",
      parseDOM: [{ tag: lineTags, getAttrs: innermost }],
      toDOM: () => ["div", { dir: "auto" }, 0],
    },
    quote: {
      content: "block+",
      group: "block",
      defining: true,
      parseDOM: [{ tag: "blockquote" }],
      toDOM: () => ["blockquote", 0],
    },
    bullets: { content: "item+", group: "block", parseDOM: [{ tag: "ul" }], toDOM: () => ["ul", 0] },
    numbers: {
      content: "item+",
      group: "block",
      attrs: { start: { default: 1 } },
      parseDOM: [{ tag: "ol", getAttrs: listAttributes }],
      toDOM: ({ attrs }) => ["ol", attrs, 0],
    },
    item: { content: "line block*", defining: true, parseDOM: [{ tag: "li" }], toDOM: () => ["li", 0] },
    text: { group: "inline" },
    picture: {
      inline: true,
      group: "inline",
      draggable: true,
      attrs: { src: {}, alt: { default: "" } },
      parseDOM: [
        {
          tag: "img[src]",
          getAttrs: (element) => ({ src: element.getAttribute("src") ?? "", alt: element.getAttribute("alt") ?? "" }),
        },
      ],
      toDOM: ({ attrs }) => ["img", attrs],
    },
    lineBreak: {
      inline: true,
      group: "inline",
      selectable: false,
      parseDOM: [{ tag: "div > br, p > br", ignore: true, getAttrs: (br) => when(!br.nextSibling) }, { tag: "br" }],
      toDOM: () => ["br"],
    },
  },
  marks: {
    link: {
      attrs: { href: {} },
      inclusive: false,
      parseDOM: [{ tag: "a[href]", getAttrs: linkAttributes }],
      toDOM: ({ attrs: { href = "" } }) => ["a", { href, title: href }, 0],
    },
    strike: {
      parseDOM: [{ tag: "s, del, strike" }, styled(/text-decoration[^;]*line-through/)],
      toDOM: () => ["s", 0],
    },
    bold: {
      // Google Docs wraps all that is copied in a `b` of normal weight.
      parseDOM: [
        { tag: "b, strong", getAttrs: (element) => when(!/font-weight: *(normal|400)/.test(styleOf(element))) },
        { tag: "h1, h2, h3, h4, h5, h6, th", consuming: false },
        styled(/font-weight: *(bold|[6-9]00)/),
      ],
      toDOM: () => ["b", 0],
    },
    italic: { parseDOM: [{ tag: "i, em" }, styled(/font-style: *italic/)], toDOM: () => ["i", 0] },
    underline: { parseDOM: [{ tag: "u" }], toDOM: () => ["u", 0] },
  },
});

export const { nodes, marks } = schema;

function innermost(element: HTMLElement) {
  return when(!element.querySelector(`${lineTags}, ul, ol, blockquote`));
}

function listAttributes(element: HTMLElement) {
  return { start: Number(/^\d{1,6}$/.exec(element.getAttribute("start") ?? "")?.[0] ?? 1) };
}

function linkAttributes(element: HTMLElement) {
  const href = element.getAttribute("href")?.trim() ?? "";
  return linkAddress(href) === href && { href };
}

/** Parses in a document that has no window, where nothing runs or loads. */
export function parseHtml(html: string): Node {
  const { body } = new DOMParser().parseFromString(separateCells(withoutStyles(html)), "text/html");
  return Parser.fromSchema(schema).parse(body, { preserveWhitespace: /^<div dir="(auto|rtl)">/.test(html) });
}

/** A table's row becomes a line, in which the cells need a gap. */
export function separateCells(html: string): string {
  return html.replace(/<\/t[dh]>/gi, " $&");
}

/** Returns plain text as lines, with its web addresses as links. */
export function sliceOfText(text: string, inherited: readonly Mark[]): Slice {
  const kept = inherited.filter(({ type }) => type !== marks.link);
  const lines = text.split(/\r\n?|\n/).map((line) =>
    nodes.line.create(
      null,
      splitLinks(line).map(({ text, href }) => schema.text(text, href ? [marks.link.create({ href }), ...kept] : kept)),
    ),
  );
  return new Slice(Fragment.from(lines), 1, 1);
}

/** Returns a standard response or a suggestion, with the formatting that it would have in a chat. */
export function sliceOfMarkup(text: string, inherited: readonly Mark[]): Slice {
  const kept = inherited.filter(({ type }) => type !== marks.link);
  const blocks: (Node | Node[])[] = [];
  for (const part of parseChatMarkup(text.replace(/\r\n?/g, "\n"))) {
    if (typeof part !== "string" && (part.tag === "ul" || part.tag === "ol")) {
      const items = part.children.map((item) => nodes.item.create(null, nodes.line.create(null, inlineOf(item, kept))));
      blocks.push(nodes[part.tag === "ul" ? "bullets" : "numbers"].create({ start: part.start ?? 1 }, items));
      continue;
    }
    if (!Array.isArray(blocks.at(-1))) blocks.push([]);
    if (part === "\n") blocks.push([]);
    else (blocks.at(-1) as Node[]).push(...inlineOf(part, kept));
  }
  const content = blocks.map((block) => (Array.isArray(block) ? nodes.line.create(null, block) : block));
  return new Slice(Fragment.from(content), Number(Array.isArray(blocks[0])), Number(Array.isArray(blocks.at(-1))));
}

function inlineOf(part: MarkupNode, active: readonly Mark[]): Node[] {
  if (typeof part === "string") return part ? [schema.text(part, active)] : [];
  const { tag, href = "", children } = part;
  const style = { strong: marks.bold, em: marks.italic, del: marks.strike }[tag as string];
  const mark = tag === "a" ? marks.link.create({ href }) : style?.create();
  return children.flatMap((child) => inlineOf(child, mark?.addToSet(active) ?? active));
}

export function childrenOf({ content }: { content: Fragment }): Node[] {
  const children: Node[] = [];
  content.forEach((child) => {
    children.push(child);
  });
  return children;
}
