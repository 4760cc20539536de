import assert from "node:assert/strict";
import test from "node:test";
import { reloader } from "../../state/reloader";
import { forSeeds } from "../../testing/seeded";
import { PushedDocument, Pushes } from "../pushes";

const settle = () => new Promise(setImmediate);

/** A server whose document is a rising version, with frames and responses that the test delivers one at a time. */
async function play(below) {
  let [version, shown, pending] = [1, 0, 0];
  let [up, down, responses] = [[], [], []];
  let number;
  const pushes = new Pushes((frame) => up.push(frame));
  const request = () => new Promise((resolve) => responses.push(resolve.bind(null, { version })));
  const source = new PushedDocument(pushes, "agent", request, () => load());
  const load = reloader(async () => {
    const { version } = await source.read();
    assert.ok(version >= shown, "older state replaced newer");
    shown = version;
  }, assert.ifError);
  const reload = async () => {
    const known = version;
    pending++;
    source.invalidate();
    await load();
    pending--;
    assert.ok(shown >= known, "a reload missed an earlier change");
  };
  const push = () => {
    if (!number) return;
    const frame = { subject: "agent", number, value: below(5) ? { version } : undefined };
    down.push(() => pushes.receive(frame));
    if (!frame.value) number = undefined;
  };
  const serve = () => {
    if (up.length === 0) return;
    ({ number } = up.shift());
    push();
  };
  const change = () => {
    version++;
    down.push(() => source.isFollowed || reload());
    push();
  };
  const connect = () => {
    [up, down, number] = [[], [], undefined];
    pushes.setAvailable([]);
    if (below(4)) pushes.setAvailable(["agent"]);
    reload();
  };
  const deliveries = [serve, () => down.shift()?.(), () => responses.shift()?.()];
  const all = [...deliveries, ...deliveries, ...deliveries, change, change, reload, connect];
  connect();
  await settle();
  for (let step = 0; step < 60 || up.length + down.length + responses.length > 0; step++) {
    const actions = step < 60 ? all : deliveries;
    actions[below(actions.length)]();
    await settle();
  }
  assert.deepEqual([shown, pending], [version, 0]);
}

test("a document never goes back and ends current, despite delays, failed pushes and old servers", async () => {
  const runs = [];
  forSeeds(300, (below) => runs.push(play(below)));
  await Promise.all(runs);
});
