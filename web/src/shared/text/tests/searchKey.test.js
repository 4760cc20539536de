import assert from "node:assert/strict";
import test from "node:test";
import { containsTyped } from "../searchKey";

test("a filter ignores case and accents, but not the vowel signs of Indian scripts", () => {
  const pairs = { "Öykü Aydın": " oyku aydin", İpek: "ip", Rückgabe: "RUCK", Łucja: "luc", "O’Néill": "o'ne" };
  for (const [text, typed] of Object.entries(pairs)) assert.ok(containsTyped(text, typed), text);
  assert.ok(!containsTyped("कुल", "कल"));
});
