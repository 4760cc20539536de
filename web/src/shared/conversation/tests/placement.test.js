import assert from "node:assert/strict";
import test from "node:test";
import { furtherParts, placeSummaries } from "../summaries/placement";

const at = (seconds) => new Date(seconds * 1000).toISOString();
const times = (botSessions, summaries, segments) =>
  placeSummaries({ botSessions, summaries }, segments).map(({ time }) => time);

test("a session that was handed over comes just before the next agent who joined", () => {
  const segments = [{ connectedAt: at(5) }, { state: "declined" }, { connectedAt: at(30) }, { connectedAt: at(60) }];
  const sessions = [
    { startedAt: at(10), ending: "completed" },
    { startedAt: at(20), ending: "handedOver" },
    { startedAt: at(40) },
    { startedAt: at(70), ending: "handedOver" },
  ];
  assert.deepEqual(times(sessions, [], segments), [10_000, 29_999, 59_999, 70_000]);
});

test("an agent's summary comes at the end of their part, unless it is empty", () => {
  const summary = (segment, text) => ({ segment, text, reason: "", resolution: "", createdAt: at(90) });
  const summaries = [summary("a", "Late"), summary("unknown", "Lost"), summary("a", "")];
  assert.deepEqual(times([], summaries, [{ id: "a", endedAt: at(50) }]), [50_000, 90_000]);
});

test("parts that the text quotes, and empty ones, are not repeated", () => {
  assert.deepEqual(furtherParts({ text: "Customer: Late.", reason: "Late.", resolution: " " }), []);
  assert.deepEqual(furtherParts({ text: "", reason: "", resolution: "Sent" }), [{ name: "resolution", value: "Sent" }]);
});
