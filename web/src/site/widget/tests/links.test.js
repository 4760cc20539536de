import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../shared/testing/seeded";
import { splitLinks } from "../../../shared/text/links";

const links = (text) => splitLinks(text).flatMap((part) => part.href ?? []);

test("a link ends before the punctuation of its sentence", () => {
  assert.deepEqual(links("See https://shop.example/a?b=1."), ["https://shop.example/a?b=1"]);
  assert.deepEqual(links("(www.shop.example/tents), thanks"), ["https://www.shop.example/tents"]);
  assert.deepEqual(links("(https://shop.example/Tent_(gear))"), ["https://shop.example/Tent_(gear)"]);
});

test("other schemes and disguised hosts stay text", () => {
  assert.deepEqual(links("javascript:alert(1) data:text/html,x ftp://shop.example http:// www."), []);
  assert.deepEqual(links("https://bank.example@shop.example/"), []);
  assert.deepEqual(links("https://shop.example/\u202egpj.exe"), ["https://shop.example/"]);
});

test("any text is kept whole, and every link is HTTP or HTTPS", () => {
  const pieces = ["https://", "http://", "www.", "javascript:", "a.example", ...'/()[].,@:<>" \n\u202eé😀'];
  forSeeds(3000, (below) => {
    const text = Array.from({ length: below(16) }, () => pieces[below(below(2) ? 5 : pieces.length)]).join("");
    const parts = splitLinks(text);
    assert.equal(parts.map((part) => part.text).join(""), text);
    for (const href of links(text)) assert.match(href, /^https?:\/\/[^@/]+\//);
  });
});
