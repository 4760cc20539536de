import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../../shared/testing/seeded";
import { decodeQuery, encodeQuery } from "../model/address";
import { intervalStarts } from "../model/intervals";
import { periodOf, withPeriod } from "../model/query";

const view = { id: "queues", dimensions: [{ id: "queue" }, { id: "channel" }] };

test("a query survives its URL, with any text and with empty values", () => {
  const pieces = ["a", ",", "&", "=", "%", "+", " ", "#", "ü", "key."];
  forSeeds(200, (below) => {
    const text = () => Array.from({ length: below(5) }, () => pieces[below(pieces.length)]).join("");
    const query = {
      view: "queues",
      timeZone: "Etc/GMT+3",
      filters: { queue: [text(), text()], channel: [text()] },
      ...(below(2) && { groupBy: ["channel", "queue"].slice(below(3)) }),
      ...(below(2) && { drillDown: { metric: "offered", key: below(2) ? { channel: text() } : {} } }),
    };
    assert.deepEqual(decodeQuery(view, encodeQuery(query)), query);
  });
});

test("the picker's last day is included, and only a fitted interval follows the period", () => {
  const query = withPeriod({ period: "today", interval: "hour" }, "2026-02-01..2026-02-28");
  assert.deepEqual(query, { period: undefined, from: "2026-02-01", to: "2026-03-01", interval: "day" });
  assert.equal(periodOf(query), "2026-02-01..2026-02-28");
  assert.equal(withPeriod({ interval: "halfHour" }, "lastWeek").interval, "halfHour");
});

test("a chart has every interval of the period, also when the clocks change", () => {
  const starts = (interval, from, to, known) =>
    intervalStarts({ from, to, timeZone: "Europe/Berlin", rows: [{ key: { interval: known } }] }, interval).map(
      (start) => new Date(start).toISOString().slice(5, 13),
    );
  assert.equal(starts("hour", "2025-10-25T22:00Z", "2025-10-26T23:00Z", "2025-10-26T09:00Z").length, 25);
  assert.deepEqual(starts("day", "2025-10-24T22:00Z", "2025-10-27T23:00Z", "2025-10-25T22:00Z"), [
    "10-24T22",
    "10-25T22",
    "10-26T23",
  ]);
  assert.deepEqual(starts("month", "2025-02-10T23:00Z", "2025-04-02T22:00Z", "2025-03-31T22:00Z"), [
    "01-31T23",
    "02-28T23",
    "03-31T22",
  ]);
});
