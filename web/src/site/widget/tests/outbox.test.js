import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../shared/testing/seeded";
import { acknowledge, inOrder, newEntry, nextToSend } from "../logic/outbox";
import { newStatus } from "../logic/screen";
import { append, rows } from "../logic/thread";

/** A visitor and a server, with a network between them that delays and loses responses. */
class Simulation {
  written = [];
  outbox = [];
  thread = [];
  stored = [];

  constructor(below) {
    this.below = below;
  }

  write() {
    // Few different texts, so that equal messages follow each other. The clock is not monotonic.
    const content = { clientId: `c${this.written.length}`, text: ["ok", "yes"][this.below(2)], files: [] };
    this.written.push(content.text);
    this.outbox = inOrder([...this.outbox, newEntry(content, this.outbox, this.thread, this.below(100))]);
  }

  store(from, text, clientId) {
    const number = this.stored.length + 1;
    this.stored.push({ id: `a:${number}`, conversation: "a", number, from, text, clientId, attachments: [] });
    return this.stored.at(-1);
  }

  post(isAcknowledged) {
    const entry = nextToSend(this.outbox);
    if (!entry) return;
    const known = this.stored.find((message) => message.clientId === entry.clientId);
    const { id } = known ?? this.store("customer", entry.text, entry.clientId);
    const changed = isAcknowledged ? acknowledge(this.outbox, entry.clientId, id) : [];
    this.outbox = this.outbox.map((old) => changed.find(({ clientId }) => clientId === old.clientId) ?? old);
  }

  load(count) {
    this.thread = append(this.thread, this.stored.slice(0, count));
  }

  step() {
    const steps = [
      () => this.write(),
      () => this.post(true),
      () => this.post(false),
      () => this.store("agent", "ok"),
      () => this.load(this.below(this.stored.length + 1)),
    ];
    steps[this.below(steps.length)]();
    this.outbox = this.outbox.filter((entry) => !this.thread.some((message) => message.id === entry.id));
  }

  get shown() {
    return rows(this.thread, this.outbox, newStatus).flatMap((row) => (row.from === "customer" ? row.text : []));
  }
}

test("at every moment each message is shown once and in order, whatever the network does", () => {
  forSeeds(200, (below) => {
    const simulation = new Simulation(below);
    for (let step = 0; step < 60; step += 1) {
      simulation.step();
      assert.deepEqual(simulation.shown, simulation.written);
    }
    while (nextToSend(simulation.outbox)) simulation.post(true);
    const stored = simulation.stored.flatMap((message) => (message.from === "customer" ? message.text : []));
    assert.deepEqual(stored, simulation.written);
  });
});

test("a refused message stays visible and does not hold up the next one", () => {
  const outbox = [
    { clientId: "one", text: "1", files: [], time: 1, failure: "Closed." },
    { clientId: "two", text: "2", files: [], time: 2 },
  ];
  assert.equal(nextToSend(outbox).clientId, "two");
  assert.deepEqual(
    rows([], outbox, newStatus).map((row) => row.state),
    ["failed", "sending"],
  );
});
