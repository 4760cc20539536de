// The editor's HTML has a `div` for each line, as in most mail programs. This file needs no editor library.

import { type MarkupNode, parseChatMarkup } from "../text/chatMarkup";

const entities: Record<string, string> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

export function escaped(text: string): string {
  return text.replace(/[&<>"]/g, (character) => entities[character] ?? "");
}

/** Escapes text, and keeps its runs of spaces from collapsing. */
export function spaced(text: string): string {
  return escaped(text).replace(/ (?= )/g, "\u00a0");
}

/** Returns whether the first letter of some markup's text is written from right to left. */
function isRightToLeft(content: string): boolean {
  const [letter = ""] = /\p{L}/u.exec(content.replace(/<[^>]*>|&\w+;/g, "")) ?? [];
  return /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/.test(letter);
}

/** Wraps the markup of a list, an item or a quote, whose markers are on the side where its text begins. */
export function blockMarkup(tag: string, content: string, start = 1): string {
  const direction = tag !== "li" && isRightToLeft(content) ? ' dir="rtl"' : "";
  return `<${tag}${direction}${start === 1 ? "" : ` start="${start}"`}>${content}</${tag}>`;
}

/** Wraps the markup of one line. An empty line needs a break to have a height. */
export function lineMarkup(content: string): string {
  const end = content === "" || content.endsWith("<br>") ? "<br>" : "";
  // Some mail programs ignore `auto`, so right to left is stated.
  return `<div dir="${isRightToLeft(content) ? "rtl" : "auto"}">${content.replace(/^ /, "\u00a0")}${end}</div>`;
}

export function htmlOfText(text: string): string {
  const lines = text === "" ? [] : text.split(/\r\n?|\n/);
  return lines.map((line) => lineMarkup(spaced(line))).join("");
}

/** Returns the HTML of a text with chat markup, such as a standard response. */
export function htmlOfChatMarkup(text: string): string {
  const html = (node: MarkupNode): string => {
    if (typeof node === "string") return spaced(node);
    const content = node.children.map(html).join("");
    if (node.tag === "ul" || node.tag === "ol") return blockMarkup(node.tag, content, node.start);
    const tag = node.tag === "del" ? "s" : node.tag;
    return `<${tag}${node.href ? ` href="${escaped(node.href)}"` : ""}>${content}</${tag}>`;
  };
  const blocks: { isList: boolean; html: string }[] = [];
  for (const node of parseChatMarkup(text.replace(/\r\n?/g, "\n"))) {
    const isList = typeof node !== "string" && (node.tag === "ul" || node.tag === "ol");
    const last = blocks.at(-1);
    if (last && !last.isList && !isList && node !== "\n") last.html += html(node);
    else blocks.push({ isList, html: node === "\n" ? "" : html(node) });
  }
  return blocks.map((block) => (block.isList ? block.html : lineMarkup(block.html))).join("");
}

/** Returns the address for what a user has entered as a link, or nothing if it could run or is no address. */
export function linkAddress(entered: string): string | undefined {
  const text = entered.trim();
  if (/[\s\p{Cc}]/u.test(text)) return undefined;
  if (/^(https?:\/\/|mailto:|tel:)./i.test(text)) return text;
  if (/^[^@/:]+@[^@/:]+\.[^@/:]+$/.test(text)) return `mailto:${text}`;
  return /^[\p{L}\d-]+(\.[\p{L}\d-]+)+(:\d+)?([/?#].*)?$/u.test(text) ? `https://${text}` : undefined;
}

/**
 * Prepares foreign HTML for the parser. The page's policy reports styles and event handlers even in a document that is
 * never shown, so those attributes get other names. Paragraphs that had margins get an empty line between them.
 */
export function withoutStyles(html: string): string {
  return html
    .replace(/<style\b[\s\S]*?(<\/style\s*>|$)/gi, "")
    .replace(/<(base|link|meta)\b[^<>]*>/gi, "")
    .replace(/<\/p>\s*(?=<p[\s>])(?!<p[^<>]*(Mso|margin(-top)?: *0(?![.\d])))/gi, "</p><div><br></div>")
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\s(style|on\w+)\s*=/gi, " data-$1="));
}
