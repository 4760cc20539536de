import assert from "node:assert/strict";
import test from "node:test";
import { transcript } from "../extras/transcript";

const message = (conversation, number) => ({
  conversation,
  number,
  from: "customer",
  text: `${conversation}${number}`,
  time: "2026-03-02T09:30:00Z",
  attachments: [],
});

test("a copy names every gap, and none between conversations", () => {
  const messages = [message("a", 2), message("a", 3), message("a", 7), message("b", 1)];
  const lastLines = transcript("Chat", messages)
    .trim()
    .split("\n\n")
    .map((paragraph) => paragraph.split("\n").pop());
  const gaps = ["[1 message is missing here]", "[3 messages are missing here]"];
  assert.deepEqual(lastLines, ["Chat", gaps[0], "a2", "a3", gaps[1], "a7", "b1"]);
});
