import assert from "node:assert/strict";
import test from "node:test";
import { events } from "../events";

test("the back-off grows until a connection has lasted to its first ping", (context) => {
  let socket;
  let timer;
  globalThis.location = { origin: "http://tandem" };
  globalThis.fetch = async () => ({ status: 403, headers: new Headers() });
  globalThis.window = {
    addEventListener() {},
    setInterval() {},
    setTimeout(run, ms) {
      timer = { run, ms };
    },
  };
  globalThis.WebSocket = class {
    static OPEN = 1;
    constructor() {
      socket = this;
    }
    close() {}
  };
  context.mock.method(Math, "random", () => 1);
  const pauseAfter = (...types) => {
    for (const type of types) socket.onmessage({ data: JSON.stringify({ type }) });
    socket.onclose({ code: 1006 });
    const { run, ms } = timer;
    run();
    return ms;
  };
  events.start();

  assert.deepEqual(
    Array.from({ length: 7 }, () => pauseAfter("ready")),
    [250, 500, 1000, 2000, 4000, 5000, 5000],
  );
  assert.equal(pauseAfter("ready", "ping"), 250);
});
