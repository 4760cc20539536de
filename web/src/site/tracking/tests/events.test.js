import assert from "node:assert/strict";
import test from "node:test";
import { cut, isEmail, isIdentifier, withinLimits } from "../events";

test("a value is cut by Unicode scalars, and loses what the server would refuse", () => {
  assert.equal(cut("⛺🥾".repeat(300)), "⛺🥾".repeat(100));
  assert.equal(cut("a\u0000b\ud83e"), "a b ");
});

test("attributes that cannot be sent are left out", () => {
  const given = { total: 149.5, gift: false, none: null, list: [1], "two words": "x" };
  assert.deepEqual(withinLimits(given), { total: "149.5", gift: "false" });
  assert.equal(Object.keys(withinLimits(Array(40).fill("x"))).length, 15);
});

test("names and addresses follow the server's rules", () => {
  assert.deepEqual(["cart.add-1", "..", "", "größe", 7].map(isIdentifier), [true, false, false, false, false]);
  assert.deepEqual(["a@b.example", "a@b", `${"a".repeat(200)}@b.example`].map(isEmail), [true, false, false]);
});
