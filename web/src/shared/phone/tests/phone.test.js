import assert from "node:assert/strict";
import test from "node:test";
import { qualityBetween, sampleOf } from "../audio/quality";
import { dialable } from "../numbers";

test("a number loses its punctuation, and other text is no number", () => {
  assert.equal(dialable(" +44 (0)20 7946-0000 "), "+442079460000");
  assert.equal(dialable("(020) 7946.0000"), "02079460000");
  assert.equal(dialable("\u202a+49 30\u2011123\u202c"), "+4930123");
  assert.equal(dialable("*21#"), "*21#");
  for (const text of ["", "+", "Ann", "12+3", "1".repeat(33)]) assert.equal(dialable(text), undefined);
});

test("a sample has the incoming stream and the candidate pair in use", () => {
  const report = [
    { type: "inbound-rtp", packetsReceived: 500, packetsLost: 2, jitter: 0.004 },
    { type: "remote-inbound-rtp", packetsLost: 90, jitter: 0.5 },
    { type: "candidate-pair", nominated: true, currentRoundTripTime: 0.05 },
    { type: "candidate-pair", nominated: false, currentRoundTripTime: 2 },
  ];
  assert.deepEqual(sampleOf(report), { received: 500, lost: 2, jitterMs: 4, roundTripMs: 50 });
});

test("the worst measure decides the grade, and earlier losses do not count", () => {
  const before = { received: 1000, lost: 400, jitterMs: 5, roundTripMs: 40 };
  const grade = (change) => qualityBetween(before, { ...before, received: 1300, ...change }).grade;
  assert.equal(grade({}), "good");
  assert.equal(grade({ lost: 401 }), "good");
  assert.equal(grade({ lost: 406 }), "fair");
  assert.equal(grade({ lost: 420 }), "poor");
  assert.equal(grade({ jitterMs: 30 }), "fair");
  assert.equal(grade({ jitterMs: 30, roundTripMs: 600 }), "poor");
  assert.equal(grade({ received: 0, lost: 0 }), "good");
});
