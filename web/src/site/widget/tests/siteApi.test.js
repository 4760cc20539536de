import assert from "node:assert/strict";
import test from "node:test";
import { withAttributes, withDetails } from "../siteApi";

test("details are merged, and an empty one is removed", () => {
  const visitor = withDetails({ name: "Zoe", email: "zoe@shop.example" }, { email: "", topic: "help" }, ["help"]);
  assert.deepEqual(visitor, { name: "Zoe", email: undefined, topic: "help" });
});

test("values that the server would refuse are refused at the call", () => {
  assert.throws(() => withDetails({}, { phone: "1" }, []), /"phone"/);
  assert.throws(() => withDetails({}, { topic: "sales" }, ["help"]), /unknown topic "sales"/);
  assert.throws(() => withDetails({}, { email: "zoe@shop" }, []), /not an email address/);
  assert.throws(() => withDetails({}, { name: "z".repeat(101) }, []), /at most 100/);
  assert.throws(() => withAttributes({}, { basket: [] }), /"basket" must be/);
  assert.throws(() => withAttributes({}, { basket: "x".repeat(501) }), /at most 500/);
  assert.throws(() => withAttributes({}, Array(21).fill("x")), /at most 20/);
});
