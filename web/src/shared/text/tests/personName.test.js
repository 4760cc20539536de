import assert from "node:assert/strict";
import test from "node:test";
import { readName } from "../personName";
import names from "./personNames.json";

test("a name is read in either order, with titles and any kind of space", () => {
  for (const { text, full, first } of names) {
    const name = readName(text);
    assert.deepEqual([name.full, name.first ?? null], [full, first], text);
  }
});
