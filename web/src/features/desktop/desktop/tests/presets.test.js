import assert from "node:assert/strict";
import test from "node:test";
import { snoozePresets } from "../followup/presets";

process.env.TZ = "Europe/Berlin";
const presets = (now) =>
  Object.fromEntries(snoozePresets(Date.parse(now)).map(({ id, until }) => [id, new Date(until).toISOString()]));

test("presets keep their local hour when the clocks change", () => {
  assert.deepEqual(presets("2027-03-27T09:30:00Z"), {
    hour: "2027-03-27T10:30:00.000Z",
    afternoon: "2027-03-27T14:00:00.000Z",
    tomorrow: "2027-03-28T07:00:00.000Z",
    nextWeek: "2027-03-29T07:00:00.000Z",
    reply: "2027-04-26T07:00:00.000Z",
  });
});

test("an interrupted snooze can continue until its time has passed", () => {
  assert.deepEqual(snoozePresets(1000, 5000)[0], { id: "before", until: 5000 });
  assert.equal(snoozePresets(5000, 5000)[0].id, "hour");
});

test("presets are distinct, in order and in the future at every hour of a week", () => {
  for (let hour = 0; hour < 168; hour++) {
    const now = Date.parse("2027-01-04T00:10:00Z") + hour * 3_600_000;
    const times = [now, ...snoozePresets(now).map(({ until }) => until)];
    assert.ok(
      times.every((time, index) => index === 0 || time > times[index - 1]),
      new Date(now).toISOString(),
    );
  }
});
