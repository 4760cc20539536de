import assert from "node:assert/strict";
import test from "node:test";
import { resemblesCardNumber, withoutCardNumbers } from "../page/cardNumbers";

test("a valid card number in a text is hidden, and other numbers stay", () => {
  assert.equal(withoutCardNumbers("Card 4242 4242 4242 4242."), "Card •••• •••• •••• ••••.");
  assert.equal(withoutCardNumbers("378282246310005"), "•".repeat(15));
  assert.equal(withoutCardNumbers("4242-4242-4242-4242 12 30"), "••••-••••-••••-•••• •• •0");
  for (const text of ["Order 4242424242424241", "+49 30 1234567", "2026-12-31 10:15"]) {
    assert.equal(withoutCardNumbers(text), text);
  }
});

test("an unfinished or mistyped card number in a field counts, and a phone number does not", () => {
  for (const value of ["4242 4242", "424242424242", "4242424242424241", "my card: 5555-5555-5555-4444"]) {
    assert.ok(resemblesCardNumber(value), value);
  }
  for (const value of ["10115", "+49 151 2345 6789", "030 1234567", "2026-12-31", "FW-23881"]) {
    assert.ok(!resemblesCardNumber(value), value);
  }
});
