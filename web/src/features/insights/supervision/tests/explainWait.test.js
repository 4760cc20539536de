import assert from "node:assert/strict";
import test from "node:test";
import { explainWait } from "../conversation/explainWait";

const waiting = { state: "waiting", stage: "queue", position: 1, asOf: "2027-01-04T09:00:00Z" };
const explain = (fields) => explainWait({ ...waiting, ...fields }, (id) => ({ de: "German" })[id]);

test("rings, dropped skills and the next change become sentences", () => {
  const next = { nextChangeAt: "2027-01-04T09:01:30Z", nextChange: ["ringOpens", "asksLess"] };
  assert.deepEqual(
    explain({ position: 2, waiting: 5, ring: 2, droppedSkills: ["de"], agents: { notYetOpen: 3, busy: 1 }, ...next }),
    [
      "It is number 2 of 5 in the waiting list.",
      "It is open to agents up to ring 2.",
      "It no longer needs German.",
      "1 suitable agent is busy.",
      "3 agents may take it only after a longer wait.",
      "In 1:30, the next ring opens and its skill requirements are relaxed.",
    ],
  );
});

test("only the queue stage reports a queue without agents", () => {
  assert.match(explain({ agents: {} }).at(-1), /has no agent/);
  assert.match(explain({ stage: "lastAgent" }).at(-1), /who last served/);
});
