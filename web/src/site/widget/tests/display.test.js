import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../shared/testing/seeded";
import { backoffMs, maxDelayMs } from "../logic/backoff";
import { contrast, palette } from "../logic/color";
import { fileRefusal, lengthRefusal } from "../logic/limits";
import { newStatus, screen } from "../logic/screen";
import { unread } from "../logic/thread";

function screenOf(settings, status) {
  return screen({
    settings: { mode: "chat", open: true, topics: [{}], ...settings },
    session: status ? "loaded" : "none",
    status: { ...newStatus, ...status },
  });
}

test("contrast follows the WCAG formula", () => {
  assert.equal(contrast("#000000", "#ffffff"), 21);
  assert.equal(contrast("#ffffff", "#767676").toFixed(2), "4.54");
});

test("text is readable with any deployment colour", () => {
  forSeeds(3000, (below) => {
    const color = `#${below(2 ** 24)
      .toString(16)
      .padStart(6, "0")}`;
    const { brand, onBrand, accent } = palette(color);
    assert.equal(brand, color);
    assert.ok(contrast(brand, onBrand) >= 4.5 && contrast(accent, "#ffffff") >= 4.5, color);
  });
});

test("the back-off doubles up to its limit", () => {
  assert.deepEqual(
    [1, 2, 3, 2000].map((failures) => backoffMs(failures, 1)),
    [500, 1000, 2000, maxDelayMs],
  );
  assert.equal(backoffMs(2000, 0), maxDelayMs / 2);
});

test("an emoji counts as one character", () => {
  assert.equal(lengthRefusal("😀".repeat(4), 4), undefined);
  assert.match(lengthRefusal("😀".repeat(5), 4), /5 characters/);
});

test("a file is checked against the deployment's limits", () => {
  const settings = { allowFiles: true, fileExtensions: ["png"], maxFileBytes: 2 ** 20 };
  assert.equal(fileRefusal({ name: "A.PNG", size: 2 ** 20 }, 4, settings), undefined);
  assert.match(fileRefusal({ name: "a.png", size: 2 ** 20 + 1 }, 0, settings), /larger than 1 MB/);
  assert.match(fileRefusal({ name: "a.png.exe", size: 1 }, 0, settings), /Allowed types/);
  assert.match(fileRefusal({ name: "a.png", size: 0 }, 0, settings), /empty/);
  assert.match(fileRefusal({ name: "a.png", size: 1 }, 5, settings), /at most 5/);
});

test("the expected wait is rounded to what a visitor needs", () => {
  const wait = (waitSeconds) => screenOf({}, { state: "waiting", position: 3, waitSeconds }).statusLines[1];
  assert.equal(wait(undefined), undefined);
  assert.match(wait(0), /under a minute/);
  assert.match(wait(170), /about 3 min/);
  assert.match(wait(7000), /about 2 hours/);
});

test("closing time stops new chats, but neither a chat in progress nor messaging", () => {
  assert.equal(screenOf({ open: false }).stage, "closed");
  assert.equal(screenOf({ open: false }, { state: "waiting" }).stage, "compose");
  assert.equal(screenOf({ open: false, mode: "messaging" }, { state: "ended" }).stage, "compose");
});

test("messages are unread after the later of both read marks", () => {
  const thread = ["a:1", "a:2", "b:1", "b:2", "b:3", "b:4"].map((id) => {
    return { id, conversation: id[0], number: Number(id[2]), from: id.endsWith("1") ? "customer" : "agent" };
  });
  const ids = (customerRead, readId) => unread(thread, { conversation: "b", customerRead }, readId).map(({ id }) => id);
  assert.deepEqual(ids(0), ["b:2", "b:3", "b:4"]);
  assert.deepEqual(ids(2, "b:3"), ["b:4"]);
  assert.deepEqual(ids(4, "a:2"), []);
});
