import assert from "node:assert/strict";
import { test } from "node:test";
import { mentionAt } from "../mentionAt";

const atEnd = (text) => mentionAt(text, text.length);

test("an @ that begins a word starts a mention of up to two words", () => {
  assert.deepEqual(atEnd("@"), { start: 0, query: "" });
  assert.deepEqual(atEnd("Ask (@Sam Ri"), { start: 5, query: "Sam Ri" });
  assert.deepEqual(atEnd("请问@小"), { start: 2, query: "小" });
  assert.deepEqual(mentionAt("Ask @sa today", 7), { start: 4, query: "sa" });
});

test("an address, a lone @ and a finished mention start none", () => {
  for (const text of ["maya@example", "3 @ 5", "@Sam Rivera please", "@sam\nnext"])
    assert.equal(atEnd(text), undefined);
});
