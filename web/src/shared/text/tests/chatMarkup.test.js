import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../testing/seeded";
import { parseChatMarkup, withoutChatMarkup } from "../chatMarkup";

const show = (nodes) =>
  nodes
    .map((node) => (node.tag ? `<${node.tag}${node.href ? ` ${node.href}` : ""}>${show(node.children)}</>` : node))
    .join("");
const shown = (text) => show(parseChatMarkup(text));
const elements = (nodes) => nodes.flatMap((node) => (node.tag ? [node, ...elements(node.children)] : []));

test("styles, links and lists become elements", () => {
  assert.equal(shown("**Yes**, _now_ (~~$9~~) `a *b*`"), "<strong>Yes</>, <em>now</> (<del>$9</>) <code>a *b*</>");
  assert.equal(shown("**a *b* c**"), "<strong>a <em>b</> c</>");
  assert.equal(shown("See [the form](https://a.example/f_(1))."), "See <a https://a.example/f_(1)>the form</>.");
  assert.equal(
    shown("**https://a.example/_x_/y**"),
    "<strong><a https://a.example/_x_/y>https://a.example/_x_/y</></>",
  );
  assert.equal(
    shown("Do:\n1. Pack\n2. **Send**\nThanks\n\nAnn"),
    "Do:<ol><li>Pack</><li><strong>Send</></></>Thanks\n\nAnn",
  );
  assert.equal(withoutChatMarkup("- **a** ~~9~~\n- [b](https://a.example)"), "- a ~9~\n- b");
});

test("markup and addresses need no spaces in scripts that have none", () => {
  assert.equal(
    shown("请看https://a.example/b，**周五**前填[表](https://a.example/c)。**환불**을 长*宽*高"),
    "请看<a https://a.example/b>https://a.example/b</>，<strong>周五</>前填<a https://a.example/c>表</>。<strong>환불</>을 长*宽*高",
  );
});

test("text that only resembles markup stays as typed", () => {
  const texts = ["2*3*4 or 2 * 3 * 4", "order_id_2", "**** **** 4242", "Pa*ss*1", "___", "- Ann", "1. May\n15. May"];
  for (const text of [...texts, "<b>a</b>", "[a](javascript:alert(1))", "*a\nb*"]) assert.equal(shown(text), text);
});

test("no letter is lost, and every link is a web address", () => {
  const pieces = [
    "*",
    "**",
    "_",
    "~~",
    "`",
    " ",
    " ",
    "\n",
    "- ",
    "[",
    "](",
    ")",
    "é",
    "ü",
    "javascript:",
    "https://a.b/",
  ];
  const accents = (text) => text.replace(/[^éü]/g, "");
  forSeeds(2000, (below) => {
    const text = Array.from({ length: below(30) }, () => pieces[below(pieces.length)]).join("");
    const nodes = parseChatMarkup(text);
    if (!text.includes("](https")) assert.equal(accents(show(nodes)), accents(text));
    for (const { href } of elements(nodes)) assert.match(href ?? "https://", /^https:\/\//);
  });
});
