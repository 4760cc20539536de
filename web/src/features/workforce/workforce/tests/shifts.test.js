import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../../shared/testing/seeded";
import { clockAt, dayStart, hour, minute, timesAt } from "../schedules/clock";
import { adjusted, layoutOf, placed } from "../schedules/editor/shifts";

const zone = "Europe/Berlin";
const shift = {
  agent: "ann",
  date: "2027-03-27",
  start: "2027-03-27T08:00:00Z",
  activities: [
    ["on-queue", 120],
    ["break", 15],
    ["meal", 30],
    ["on-queue", 315],
  ].map(([code, minutes]) => ({ code, minutes })),
};

test("a change of the clocks skips or repeats a time", () => {
  assert.deepEqual(timesAt("2027-03-28", "02:30", zone), []);
  assert.deepEqual(timesAt("2027-10-31", "02:30", zone), ["2027-10-31T00:30Z", "2027-10-31T01:30Z"].map(Date.parse));
  // This day began at 01:00.
  assert.equal(dayStart("2018-11-04", "America/Sao_Paulo"), Date.parse("2018-11-04T03:00Z"));
});

test("a shift on another day starts at the same clock time and is as long", () => {
  const { start, end } = layoutOf(placed(shift, { agent: "bo", date: "2027-03-28" }, zone));
  assert.deepEqual([clockAt(start, zone), end - start], ["09:00", 8 * hour]);
});

test("an activity passes its neighbour", () => {
  const { blocks } = layoutOf(adjusted(shift, { block: 0 }, 15 * minute, zone));
  assert.deepEqual(
    blocks.map(({ code, start }) => `${code} ${clockAt(start, zone)}`),
    ["meal 11:15", "break 11:45"],
  );
});

test("any series of drags leaves a shift that the server accepts", () => {
  forSeeds(50, (random) => {
    const pick = (items) => items[random(items.length)];
    let current = shift;
    for (let step = 0; step < 30; step++) {
      const before = layoutOf(current);
      const grip = { block: pick([undefined, ...before.blocks.keys()]), edge: pick([undefined, "start", "end"]) };
      current = adjusted(current, grip, pick([-1, 1]) * pick([5, 15, 60, 600]) * minute, zone);
      const { start, end, blocks } = layoutOf(current);
      assert.ok(dayStart("2027-03-27", zone) <= start && start < dayStart("2027-03-28", zone));
      assert.ok(start < end && end - start <= 24 * hour);
      assert.ok(current.activities.every(({ minutes }) => minutes >= 5 && minutes % 5 === 0));
      if (grip.block !== undefined)
        assert.deepEqual([start, end, blocks.length], [before.start, before.end, before.blocks.length]);
    }
  });
});
