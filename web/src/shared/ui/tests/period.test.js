import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../testing/seeded";
import { axisTicks, runs } from "../charts/geometry";
import { calendarDay, resolvePeriod } from "../period";

const now = Date.parse("2026-01-04T20:00:00Z");

test("periods follow the calendar of their time zone", () => {
  for (const [period, zone, from, to] of [
    ["today", "Asia/Kathmandu", "2026-01-04T18:15", "2026-01-05T18:15"],
    ["thisWeek", "UTC", "2025-12-29T00:00", "2026-01-05T00:00"],
    ["lastMonth", "America/New_York", "2025-12-01T05:00", "2026-01-01T05:00"],
    ["last7Days", "UTC", "2025-12-29T00:00", "2026-01-05T00:00"],
    ["2025-10-26..2025-10-26", "Europe/Berlin", "2025-10-25T22:00", "2025-10-26T23:00"],
    // This day began at 01:00.
    ["2018-11-04..2018-11-04", "America/Sao_Paulo", "2018-11-04T03:00", "2018-11-05T02:00"],
    ["2026-01-02T09:00:00Z..2026-01-02T09:15:00Z", "Asia/Tokyo", "2026-01-02T09:00", "2026-01-02T09:15"],
  ]) {
    assert.deepEqual(resolvePeriod(period, now, zone), { from: `${from}:00.000Z`, to: `${to}:00.000Z` });
  }
});

test("invalid periods and zones are refused", () => {
  for (const period of ["", "soon", "2026-01-02", "2026-01-02..2026-01-01", "2026-02-30..2026-03-05", "1..2"]) {
    assert.equal(resolvePeriod(period, now, "UTC"), undefined, period);
  }
  assert.equal(resolvePeriod("today", now, "Mars/Olympus"), undefined);
});

test("today contains the present, follows yesterday, and equals its written date", () => {
  const zones = ["Pacific/Kiritimati", "Pacific/Pago_Pago", "Australia/Lord_Howe", "America/Santiago"];
  forSeeds(100, (random) => {
    const time = now + random(365 * 24 * 60) * 60_000;
    const zone = zones[random(zones.length)];
    const today = resolvePeriod("today", time, zone);
    const date = calendarDay(time, zone);
    assert.ok(Date.parse(today.from) <= time && time < Date.parse(today.to));
    assert.equal(resolvePeriod("yesterday", time, zone).to, today.from);
    assert.deepEqual(resolvePeriod(`${date}..${date}`, 0, zone), today);
  });
});

test("a chart's axis has round steps, and a gap is not a zero", () => {
  assert.deepEqual(axisTicks([0, null], "count"), [0, 1]);
  assert.deepEqual(axisTicks([-12, 31], "count"), [-20, -10, 0, 10, 20, 30, 40]);
  assert.deepEqual(axisTicks([200], "seconds"), [0, 60, 120, 180, 240]);
  assert.deepEqual(
    runs([1, 0, null, 2]).map((run) => run.map(({ index }) => index)),
    [[0, 1], [3]],
  );
});
