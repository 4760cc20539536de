import assert from "node:assert/strict";
import test from "node:test";
import { markPassage, parseMarkdown } from "../markdownTree";

const elements = (nodes) => nodes.flatMap((node) => (node.tag ? [node, ...elements(node.children)] : []));
const textOf = (nodes) => nodes.map((node) => (node.tag ? textOf(node.children) : node)).join("");
const marked = (text, passage) =>
  textOf(elements(markPassage(parseMarkdown(text), passage)).filter(({ tag }) => tag === "mark"));

test("HTML stays text, and only web and mail addresses become links", () => {
  const nodes = parseMarkdown(
    "<b>A</b> & `a<b` [one](javascript:alert(1)) [two](/admin) [3](mailto:a@b.example) ![four](https://b.example/?a&b)",
  );
  assert.equal(textOf(nodes), "<b>A</b> & a<b one two 3 four");
  assert.deepEqual(
    elements(nodes).map(({ tag, attributes }) => attributes?.href ?? tag),
    ["p", "code", "mailto:a@b.example", "https://b.example/?a&b"],
  );
});

test("a passage is marked across markup, lines and links", () => {
  const text = "# Returns\n\nIt's easy. You have **30\ndays** to [send it](https://b.example/r) back. Ask us.";
  assert.equal(
    marked(text, "You have 30 days to send it (https://b.example/r) back."),
    "You have 30\ndays to send it back.",
  );
  assert.equal(marked(text, "It's easy."), "It's easy.");
  assert.equal(marked("1. Open 𠮷 *it*\n2. Close it", "1. Open 𠮷 it"), "Open 𠮷 it");
  assert.equal(marked(text, "Something else."), "");
  assert.equal(marked(text, "…"), "");
});
