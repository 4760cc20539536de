import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../../shared/testing/seeded";
import { composerKinds, emptyDraft } from "../model/composing";
import { isEchoed, readyToSend } from "../model/outgoing";
import { withMessages, withNewest, withOlder, withProgress } from "../model/transcript";

const range = (first, last) => Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index);
const message = (number, fields) => ({ number, text: "ok", attachments: [], ...fields });

/** Pages as the cluster does: the newest first, with a cursor while more remain. */
function page(after, through, size) {
  const items = range(Math.max(after + 1, through - size + 1), through).reverse();
  const next = (items.at(-1) ?? 1) - 1;
  return { items: items.map((number) => message(number)), nextCursor: next > after ? String(next) : undefined };
}

test("every message appears once and in order, whatever arrives late, early or twice", () => {
  forSeeds(500, (below) => {
    const size = 1 + below(6);
    let count = below(15);
    let transcript = withNewest(undefined, page(0, count, size));
    const loadNewest = () => {
      const response = page(transcript.completeThrough, count, size);
      return () => withNewest(transcript, response);
    };
    const loadOlder = () => {
      const cursor = transcript.olderCursor;
      return () => (cursor ? withOlder(transcript, cursor, page(0, Number(cursor), size)) : transcript);
    };
    const sendOwn = () => {
      const number = ++count;
      return () => withMessages(transcript, [message(number)]);
    };
    const inFlight = [];
    for (let step = 0; step < 40; step++) {
      count += below(4) === 0 ? below(10) : 0;
      inFlight.push([loadNewest, loadOlder, sendOwn][below(3)]());
      if (below(3) > 0) transcript = inFlight.splice(below(inFlight.length), 1)[0]();
      const numbers = transcript.messages.map(({ number }) => number);
      assert.deepEqual(
        numbers,
        [...new Set(numbers)].sort((a, b) => a - b),
      );
    }
    transcript = loadNewest()();
    while (transcript.olderCursor) transcript = loadOlder()();
    assert.deepEqual(
      transcript.messages.map(({ number }) => number),
      range(1, count),
    );
  });
});

test("a stalled reply holds back later replies, but not notes or other conversations", () => {
  const entry = (key, conversation, kind, state) => ({ key, conversation, kind, state });
  const entries = [
    entry("stalled", "a", "reply", "stalled"),
    entry("behind", "a", "reply", "sending"),
    entry("note", "a", "note", "sending"),
    entry("refused", "b", "reply", "refused"),
    entry("first", "b", "reply", "sending"),
    entry("second", "b", "reply", "sending"),
  ];
  assert.deepEqual(
    readyToSend(entries).map(({ key }) => key),
    ["note", "first"],
  );
});

test("only the agent's own equal message after the first attempt counts as an echo", () => {
  const entry = { kind: "reply", text: "ok", attachments: [], state: "sending", baseline: 2 };
  const echoes = (...messages) => isEchoed(entry, { transcript: { messages } }, "ann");
  assert.equal(echoes(message(2, { agent: "ann" })), false);
  assert.equal(echoes(message(3, { agent: "bob" }), message(4, { agent: "ann", text: "no" })), false);
  assert.equal(echoes(message(3, { agent: "ann" })), true);
});

test("half a sentence for a colleague stays in the consult tab when the consult ends", () => {
  const work = { state: "active", segment: {}, data: { conversation: { mediaType: "chat" } } };
  assert.equal(composerKinds(work, { ...emptyDraft, kind: "consult", consult: "This customer is" }).kind, "consult");
  assert.equal(composerKinds(work, { ...emptyDraft, kind: "consult" }).kind, "note");
});

test("a delivery event only moves messages forward, and leaves failures and gaps to a read", () => {
  const states = ["read", undefined, "pending", "pending", "failed"];
  const messages = states.map((state, index) => message(index + 1, state && { delivery: { state } }));
  const after = (...event) =>
    withProgress({ messages, completeThrough: 5 }, ...event)?.messages.map(({ delivery }) => delivery?.state);
  assert.deepEqual(after(1, 3, "delivered"), ["read", undefined, "delivered", "pending", "failed"]);
  assert.equal(after(3, 3, "failed"), undefined);
  assert.equal(after(4, 5, "read"), undefined);
  assert.equal(after(6, 6, "read"), undefined);
});
