import assert from "node:assert/strict";
import test from "node:test";
import { withRetries } from "../http";

/** Returns the pauses between the attempts at a server that always responds with this problem. */
async function pauses(context, type) {
  const taken = [];
  context.mock.method(globalThis, "setTimeout", (resume, ms) => resume(taken.push(ms)));
  const response = { status: 503, headers: new Map([["Retry-After", "5"]]), json: async () => ({ type }) };
  await assert.rejects(withRetries(async () => response));
  return taken;
}

test("events outlast an overload, with pauses that are spread above Retry-After", async (context) => {
  const taken = await pauses(context, "overloaded");
  assert.equal(taken.length, 64);
  assert.ok(taken.every((ms) => ms >= 5000) && new Set(taken).size > 32);
});

test("any other failure gets five attempts", async (context) => {
  assert.equal((await pauses(context, "not-executed")).length, 4);
});
