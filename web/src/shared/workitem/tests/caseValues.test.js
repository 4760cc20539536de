import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../testing/seeded";
import { incomplete, parseTexts, storedTexts, toLocalTime } from "../caseValues";

const worktype = { attributes: ["text", "integer", "number", "boolean", "date"].map((type) => ({ name: type, type })) };

test("stored values return unchanged from their controls", () =>
  forSeeds(200, (below) => {
    const integer = below(2e9) - 1e9;
    const attributes = {
      text: ` 0${integer}`,
      integer,
      number: integer / 1000,
      boolean: below(2) === 0,
      constructor: "7",
    };
    const { values, problems } = parseTexts(storedTexts({ attributes }), worktype);
    assert.deepEqual(values, attributes);
    assert.deepEqual(Object.values(problems).filter(Boolean), []);
    const time = new Date(1990 + below(60), below(12), 1 + below(28), 12, below(60));
    assert.deepEqual(new Date(toLocalTime(time.toISOString())), time);
  }));

test("text that would be saved as another value is refused", () => {
  const refused = {
    integer: ["1.5", "0x10", "9007199254740993"],
    number: ["1,000", "Infinity", "."],
    date: [incomplete],
  };
  for (const [name, texts] of Object.entries(refused)) {
    for (const text of texts)
      assert.ok(parseTexts(new Map([[name, text]]), worktype).problems[`/attributes/${name}`], text);
  }
});
