// The Markdown subset of agents' and bots' chat messages. `ChatMarkup.swift` applies the same rules for other channels.

import { safeUrl, splitLinks } from "./links";

export interface MarkupElement {
  tag: "strong" | "em" | "del" | "code" | "a" | "ul" | "ol" | "li" | "mark";
  children: MarkupNode[];
  /** For `a`: an HTTP or HTTPS address. */
  href?: string;
  /** For `ol`: the first item's number. */
  start?: number;
}

/** Line breaks stay in the strings, so show the nodes with `white-space: pre-wrap`. */
export type MarkupNode = string | MarkupElement;

const styles = [
  ["**", "strong"],
  ["~~", "del"],
  ["`", "code"],
  ["*", "em"],
  ["_", "em"],
] as const;

/** The longest styled span or link, in UTF-16 units. It keeps the time linear in the message's length. */
const maxSpan = 1000;
const link = /^\[([^[\]]+)\]\((https?:\/\/(?:[^\s()]|\([^\s()]*\))+)\)/;
const address =
  /^(?:https?:\/\/|www\.)[^\s、。，：；！？（）「」『』【】《》]*[^\s、。，：；！？（）「」『』【】《》*_~`]/i;
const listItem = /^(?:[-*]|(\d{1,3})\.) +(\S.*)$/;

// A marker counts only at the edge of a word, so that 2*3*4, order_id and **** 4242 stay as typed.
const mayPrecede = (character = " ") => /[\s([{"'“‘„«¿¡、。，：（「]/.test(character);
const mayFollow = (character = " ") => /[\s)\]}"'”’“».,;:!?…、。，：！？）」]/.test(character);
/** In Thai, Chinese, Japanese and Korean, a word can end anywhere. A single star there is a multiplication sign. */
const isUnspaced = (character: string | undefined, text: string) =>
  /[\u0e00-\u0eff\u3000-\u9fff\uac00-\ud7af\uff00-\uffef]/.test(character ?? "") && !/^(_|\*(?!\*))/.test(text);

/** Parses bold, italics, strikethrough, code, links and lists. Everything else, HTML included, stays text. */
export function parseChatMarkup(text: string): MarkupNode[] {
  const nodes: MarkupNode[] = [];
  const lines = text.split("\n");
  let needsBreak = false;
  for (let index = 0; index < lines.length; ) {
    const list = listAt(lines, index);
    if (list) nodes.push(list);
    else nodes.push(needsBreak ? "\n" : "", ...parseLine(lines[index] ?? ""));
    needsBreak = !list;
    index += list?.children.length ?? 1;
  }
  return nodes.filter((node) => node !== "");
}

/** Returns the text without its markers, for previews and copies. Crossed-out text keeps one, or it would read as valid. */
export function withoutChatMarkup(text: string): string {
  const textOf = (node: MarkupNode): string => {
    if (typeof node === "string") return node;
    const content = node.children.map(textOf).join("");
    return node.tag === "del" ? `~${content}~` : content;
  };
  return text
    .split("\n")
    .map((line) => parseLine(line).map(textOf).join(""))
    .join("\n");
}

/** A list has at least two items, and consecutive numbers, so that no number is shown other than typed. */
function listAt(lines: string[], first: number): MarkupElement | undefined {
  const number = listItem.exec(lines[first] ?? "")?.[1];
  const children: MarkupElement[] = [];
  for (;;) {
    const item = listItem.exec(lines[first + children.length] ?? "");
    if (!item || item[1] !== (number && String(Number(number) + children.length))) break;
    children.push({ tag: "li", children: parseLine(item[2] ?? "") });
  }
  if (children.length < 2) return undefined;
  return number ? { tag: "ol", start: Number(number), children } : { tag: "ul", children };
}

/** `open` has the enclosing elements, which cannot occur again inside themselves. */
function parseLine(line: string, open: readonly string[] = []): MarkupNode[] {
  const nodes: MarkupNode[] = [];
  let plainFrom = 0;
  const addPlain = (end: number) => {
    for (const { text, href } of splitLinks(line.slice(plainFrom, end))) {
      nodes.push(href ? { tag: "a", href, children: [text] } : text);
    }
  };
  for (let at = 0; at < line.length; ) {
    const isAtWord = mayPrecede(line[at - 1]) || isUnspaced(line[at - 1], line.slice(at, at + 2));
    const rest = isAtWord ? line.slice(at, at + maxSpan) : "";
    const span = rest && spanAt(rest, open);
    if (!span) {
      at += address.exec(rest)?.[0]?.length ?? 1;
      continue;
    }
    addPlain(at);
    nodes.push(span.element);
    at += span.length;
    plainFrom = at;
  }
  addPlain(line.length);
  return nodes;
}

function spanAt(text: string, open: readonly string[]): { element: MarkupElement; length: number } | undefined {
  const [whole = "", label = "", target = ""] = link.exec(text) ?? [];
  const href = whole && safeUrl(target);
  if (href) return { element: { tag: "a", href, children: [label] }, length: whole.length };
  const [marker = "", tag] = styles.find(([each]) => text.startsWith(each)) ?? [];
  if (!tag || open.includes(tag)) return undefined;
  const isEdge = (character = " ") => !/\s/.test(character) && character !== marker[0];
  if (!isEdge(text[marker.length])) return undefined;
  for (let end = text.indexOf(marker, marker.length); end > 0; end = text.indexOf(marker, end + 1)) {
    const next = text[end + marker.length];
    if (!isEdge(text[end - 1]) || !(mayFollow(next) || isUnspaced(next, marker))) continue;
    const inside = text.slice(marker.length, end);
    const children = tag === "code" ? [inside] : parseLine(inside, [...open, tag]);
    return { element: { tag, children }, length: end + marker.length };
  }
  return undefined;
}
