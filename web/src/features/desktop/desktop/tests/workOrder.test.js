import assert from "node:assert/strict";
import test from "node:test";
import { byUrgency, waitingSince } from "../model/workOrder";

/** `thread` has a letter for each message: customer, agent, system, or a failed reply. Message n is n seconds late. */
function work(id, mediaType, thread, { start = 0, state = "active" } = {}) {
  const messages = [...thread].map((letter, index) => ({
    number: index + 1,
    from: { c: "customer", s: "system" }[letter] ?? "agent",
    time: new Date((start + index + 1) * 1000).toISOString(),
    delivery: { state: letter === "f" ? "failed" : "sent" },
  }));
  const segment = state === "active" ? { role: "owner" } : undefined;
  return { id, state, segment, data: { conversation: { mediaType }, transcript: { messages } } };
}

test("a customer waits from the first message that no agent has answered", () => {
  const waits = ["ca", "cacc", "csc", "cf", ""].map((thread) => waitingSince(work("a", "chat", thread)));
  assert.deepEqual(waits, [undefined, 3000, 1000, 1000, undefined]);
});

test("calls and waiting chats come before older mail, and finished work comes last", () => {
  const all = [
    work("ended", "chat", "c", { state: "ended" }),
    work("answered mail", "email", "ca"),
    work("mail", "email", "c"),
    work("answered chat", "chat", "ca"),
    work("wrap-up", "chat", "c", { state: "wrapUp" }),
    work("new chat", "chat", "c", { start: 90 }),
    work("old chat", "chat", "c", { start: 30 }),
    work("call", "voice", ""),
  ];
  assert.deepEqual(
    byUrgency(all).map(({ id }) => id),
    ["call", "old chat", "new chat", "mail", "wrap-up", "answered chat", "answered mail", "ended"],
  );
});
