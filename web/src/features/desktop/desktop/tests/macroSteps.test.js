import assert from "node:assert/strict";
import test from "node:test";
import { planSteps, textObstacle } from "../macros/steps";

const context = {
  values: new Map([["customer.firstName", "{{agent.name}}"]]),
  responses: new Map([["thanks", "Thanks, {{customer.firstName}}. Order {{attributes.order}}"]]),
  labels: new Map([["vip", "VIP"]]),
  targets: { queues: [{ id: "sales", name: "Sales" }], agents: [], more: false },
  codes: new Map([["solved", "Solved"]]),
};
const plan = (...actions) => planSteps({ actions }, context);

test("a response's placeholders are filled once, and those without a value block a reply but not an insert", () => {
  const [reply, insert] = plan({ type: "reply", response: "thanks" }, { type: "insert", response: "thanks" });
  assert.equal(reply.text, "Thanks, {{agent.name}}. Order {{attributes.order}}");
  assert.match(textObstacle(reply), /^Replace \{\{agent\.name\}\}/);
  assert.equal(textObstacle(insert), undefined);
});

test("a deleted response asks for a text", () => {
  assert.match(textObstacle(plan({ type: "reply", response: "gone" })[0]), /^Enter a text/);
});

test("a queue that is not listed blocks a transfer, unless the list is incomplete", () => {
  const [known, gone] = ["sales", "gone"].map((queue) => ({ type: "transfer", queue }));
  assert.deepEqual([plan(known)[0].name, plan(known)[0].obstacle], ["Sales", undefined]);
  assert.match(plan(gone)[0].obstacle, /cannot be transferred/);
  const incomplete = { ...context, targets: { ...context.targets, more: true } };
  assert.equal(planSteps({ actions: [gone] }, incomplete)[0].obstacle, undefined);
});

test("the wrap-up is a step of its own, which needs a code of the queue", () => {
  const known = plan({ type: "addLabels", labels: ["vip", "gone"] }, { type: "end", wrapUpCode: "solved" });
  assert.deepEqual(
    known.map(({ type, name, obstacle }) => [type, name, obstacle]),
    [
      ["addLabels", "VIP, gone", undefined],
      ["end", undefined, undefined],
      ["wrapUp", "Solved", undefined],
    ],
  );
  assert.match(plan({ type: "end", wrapUpCode: "other" })[1].obstacle, /does not have the wrap-up code/);
  assert.equal(plan({ type: "end" }).length, 1);
});
