import assert from "node:assert/strict";
import test from "node:test";
import { events } from "../events";
import { cachedList, readAllowed, readList } from "../lists";
import { request } from "../request";
import { sessionState } from "../sessionState";

const { signal } = new AbortController();
const settled = () => new Promise((resolve) => setTimeout(resolve, 5));
const signIn = (id) => sessionState.set({ status: "signedIn", session: { user: { id } } });
const shown = (route) => cachedList(route).state.get().data;

/** Begins a session with an empty cache. Returns the reads that reach the server, each with a function to answer it. */
function start() {
  sessionState.set({ status: "signedOut" });
  signIn("ann");
  const reads = [];
  globalThis.fetch = (url, { method }) =>
    new Promise((resolve) => {
      const headers = new Headers({ "Content-Type": "application/json" });
      const answer = (items, status = 200) => {
        resolve({ status, headers, json: async () => ({ items }) });
        return settled();
      };
      if (method === "GET") reads.push({ url, answer });
      else answer([]);
    });
  return reads;
}

/** Shows a list as a screen does, and returns the function that closes the screen. */
async function open(reads, route, items) {
  const close = cachedList(route).watch();
  await settled();
  await reads.at(-1).answer(items);
  return close;
}

test("concurrent readers share a request, but not the array or an abort", async () => {
  const reads = start();
  const leaving = new AbortController();
  const left = assert.rejects(readList("/queues", leaving.signal));
  const both = Promise.all([readList("/queues", signal), readList("/queues", signal)]);
  leaving.abort();
  await settled();
  await reads[0].answer(["a"]);
  const [first, second] = await both;
  await left;
  first.pop();
  assert.deepEqual([reads.length, second, shown("/queues")], [1, ["a"], ["a"]]);
});

test("readers that come during a request share one further request", async () => {
  const reads = start();
  const early = readList("/queues", signal);
  await settled();
  const late = readList("/queues", signal);
  await settled();
  const later = readList("/queues", signal);
  await reads[0].answer(["old"]);
  await reads[1].answer(["new"]);
  assert.deepEqual([await early, await late, await later, reads.length], [["old"], ["new"], ["new"], 2]);
});

test("a screen opens with the cached items and then gets another user's change", async () => {
  const reads = start();
  (await open(reads, "/queues", ["old"]))();
  assert.deepEqual(shown("/queues"), ["old"]);
  await open(reads, "/queues", ["new"]);
  assert.deepEqual(shown("/queues"), ["new"]);
});

test("a failed load drops the items, and the next one recovers", async () => {
  const reads = start();
  await open(reads, "/queues", ["old"]);
  const refused = readAllowed("/queues", signal);
  await settled();
  await reads[1].answer([], 403);
  assert.deepEqual([await refused, shown("/queues")], [[], undefined]);
  await open(reads, "/queues", ["new"]);
  assert.deepEqual(cachedList("/queues").state.get(), { data: ["new"], loading: false });
});

test("a write reloads its own list, and a batch also drops the lists that no screen shows", async () => {
  const reads = start();
  await open(reads, "/queues", ["old"]);
  (await open(reads, "/skills", ["skill"]))();
  await request("PUT", "/queues/{id}", { path: { id: "a" } });
  await settled();
  await reads[2].answer(["new"]);
  assert.deepEqual([shown("/queues"), shown("/skills")], [["new"], ["skill"]]);
  await request("POST", "/configuration/apply");
  await settled();
  await reads[3].answer(["newer"]);
  assert.deepEqual([reads.length, shown("/queues"), shown("/skills")], [4, ["newer"], undefined]);
});

test("the frames ready and reset reload a list, and other frames do not", async () => {
  const reads = start();
  await open(reads, "/queues", []);
  globalThis.window = { setTimeout: () => undefined };
  for (const type of ["ready", "alerts", "reset"]) {
    events.receive({ type });
    await settled();
    await reads.at(-1).answer([type]);
  }
  assert.deepEqual([reads.length, shown("/queues")], [3, ["reset"]]);
});

test("the next user sees nothing of the last one, not even a late response", async () => {
  const reads = start();
  await open(reads, "/queues", ["ann's"]);
  signIn("ann");
  assert.deepEqual(shown("/queues"), ["ann's"]);
  cachedList("/queues").reload();
  await settled();
  signIn("bob");
  await reads[1].answer(["ann's"]);
  assert.equal(shown("/queues"), undefined);
  await open(reads, "/queues", ["bob's"]);
  sessionState.set({ status: "signedOut" });
  assert.equal(shown("/queues"), undefined);
});
