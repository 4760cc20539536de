import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../../shared/testing/seeded";
import { completions } from "../form/completion";
import { layOut } from "../layout/layout";
import { changesBetween } from "../model/changes";
import { exitKey, exitsOf } from "../model/document";
import { deleteStep, insertStep, renameStep } from "../model/edits";
import { fromYaml, parseYaml, toYaml } from "../model/source";

const exit = { "x-flow": "exit" };
const catalogue = new Map([
  ["say", { schema: { properties: { next: exit } } }],
  ["menu", { schema: { properties: { options: { items: { properties: { next: exit } } }, invalid: exit } } }],
  ["end", { schema: {} }],
]);

function randomFlow(below) {
  const length = 1 + below(20);
  const target = (name) => (below(2) ? { [name]: `s${below(length)}` } : {});
  const texts = ["{{a}}", "007", "null", "a: b # c", "two\nlines ", "- 'x'", "日本"];
  const steps = Array.from({ length }, (_, index) => {
    const say = { type: "say", text: texts[below(texts.length)], ...target("next") };
    const menu = { type: "menu", options: [target("next"), target("next")], ...target("invalid") };
    return { id: `s${index}`, ...[say, say, menu, menu, { type: "end" }][below(5)] };
  });
  return { name: "Random", ...target("start"), steps };
}

const targets = (flow) => Object.fromEntries(exitsOf(flow, catalogue).map((each) => [exitKey(each), each.target]));

test("inserting a step changes only its exit, and deleting it restores every path", () => {
  forSeeds(100, (below) => {
    const flow = randomFlow(below);
    const exits = exitsOf(flow, catalogue);
    const at = exits[below(exits.length)];
    const inserted = insertStep(flow, catalogue, at, { id: "new", type: "say" });
    assert.deepEqual(targets(inserted), { ...targets(flow), [exitKey(at)]: "new", "new next": at.target });
    assert.deepEqual(
      changesBetween(flow, inserted, catalogue)
        .map(({ step }) => step)
        .sort(),
      [at.step, "new"].sort(),
    );
    assert.deepEqual(targets(deleteStep(inserted, catalogue, "new")), targets(flow));
  });
});

test("deleting an end does not let its path fall through to the following step", () => {
  const steps = ["say", "end", "end"].map((type, index) => ({ id: `s${index}`, type }));
  assert.equal(targets(deleteStep({ steps }, catalogue, "s1"))["s0 next"], "");
});

test("renaming a step follows it into exits and tests", () => {
  forSeeds(100, (below) => {
    const flow = { ...randomFlow(below), tests: [{ results: [{ step: "s0" }], expect: { path: ["s1", "s0"] } }] };
    const expected = JSON.parse(JSON.stringify(flow).replaceAll('"s0"', '"first"'));
    assert.deepEqual(changesBetween(expected, renameStep(flow, catalogue, "s0", "first"), catalogue), []);
  });
});

test("in a layout no steps overlap, and every edge joins its steps without crossing one", () => {
  const overlap = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
  forSeeds(80, (below) => {
    const flow = randomFlow(below);
    const nodes = [{ id: "~start" }, ...flow.steps].map(({ id }) => ({ id, width: 200 + 4 * below(50), height: 80 }));
    const edges = exitsOf(flow, catalogue)
      .filter(({ target }) => target)
      .map((each) => ({ id: exitKey(each), from: each.step, to: each.target, offset: below(160) - 80 }));
    const { boxes, lines } = layOut(nodes, edges);
    const hits = (box) => [...boxes.values()].filter((other) => overlap(box, other)).length;
    for (const { id } of nodes) assert.equal(hits(boxes.get(id)), 1);
    assert.equal(boxes.get("~start").x, -nodes[0].width / 2);
    assert.equal(lines.length, edges.length);
    for (const { edge, points } of lines) {
      const [from, to] = [boxes.get(edge.from), boxes.get(edge.to)];
      assert.deepEqual(points[0], { x: from.x + from.width / 2 + edge.offset, y: from.y + from.height });
      assert.ok(overlap(to, { ...points.at(-1), width: 0, height: 1 }));
      for (const [index, b] of points.slice(1).entries()) {
        const a = points[index];
        assert.ok((a.x === b.x) !== (a.y === b.y));
        assert.equal(
          hits({
            x: Math.min(a.x, b.x),
            y: Math.min(a.y, b.y),
            width: Math.abs(a.x - b.x),
            height: Math.abs(a.y - b.y),
          }),
          0,
        );
      }
    }
  });
});

test("YAML keeps a flow, and damaged YAML gives a drawable flow or a mistake with its line", () => {
  forSeeds(20, (below) => {
    const flow = randomFlow(below);
    const text = toYaml(flow);
    assert.deepEqual(fromYaml(text).flow, flow);
    const index = below(flow.steps.length);
    assert.equal(text.split("\n")[parseYaml(text).lineOf(`/steps/${index}/missing`) - 1], `  - id: s${index}`);
    const cut = below(text.length);
    const damaged = fromYaml(text.slice(0, cut) + "[{*:\n\t"[below(6)] + text.slice(cut + below(9)));
    assert.ok(damaged.mistakes ? damaged.mistakes[0].line >= 1 : exitsOf(damaged.flow, catalogue).length > 0);
  });
});

test("YAML that cannot be drawn is explained", () => {
  for (const [text, line, message] of [
    ["", 1, /list named steps/],
    ["name: a\nsteps:\n  - 5", 3, /id and a type/],
    ["name: a\nsteps:\n  - {id: a, type: end}\n  - {id: a, type: end}", 4, /Another step/],
    ["steps: []\nname: {{x}}", 2, /in quotes/],
    ["name: a\nsteps: &s [*s]", 1, /circular/],
  ]) {
    const [mistake] = fromYaml(text).mistakes;
    assert.equal(mistake.line, line);
    assert.match(mistake.message, message);
  }
});

test("variables are suggested only where they are valid", () => {
  for (const [typed, isTemplate, expected] of [
    ["Hi {{na|!", true, "Hi {{customer.name}}!"],
    ["It's {{cu|st}}", true, "It's {{customer.name}}"],
    ["Hi {{|there", true, "Hi {{customer.name}}there"],
    ["Hi cu|", true, undefined],
    ["size(cu|) > 1", false, "size(customer.name) > 1"],
    ["a == 'cu|", false, undefined],
  ]) {
    assert.equal(
      completions(typed.replace("|", ""), typed.indexOf("|"), isTemplate, ["customer.name"])[0]?.text,
      expected,
    );
  }
});
