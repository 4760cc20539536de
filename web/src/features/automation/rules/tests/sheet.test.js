import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../../shared/testing/seeded";
import { formatCells, parseCells } from "../sheet/clipboard";
import { arrangeColumns, cellsOf, moved, pasteBounds, spliced, writeCells } from "../sheet/edits";
import { compareLines } from "../versions/compare";

const times = (length, make) => Array.from({ length }, (_, index) => make(index));
const empty = { inputs: [{ attribute: "a" }], outputs: [{ attribute: "b" }], rows: [], testCases: [] };
const paste = (table, bounds, lines) =>
  writeCells(table, pasteBounds({ top: 0, bottom: 0, left: 0, right: 0, ...bounds }, lines), lines);
const show = (table) => table.rows.map((row) => cellsOf(row).join());

test("any cells survive copy and paste", () => {
  const characters = [..."ab01 \t\n\"'=+-@,é"];
  forSeeds(2000, (below) => {
    const width = 1 + below(3);
    const cell = () => times(below(5), () => characters[below(characters.length)]).join("");
    const lines = times(1 + below(3), () => times(width, cell));
    assert.deepEqual(parseCells(formatCells(lines)), lines);
  });
});

test("pasted text may have CRLF, cells of several lines, and quotes that belong to the cell", () => {
  const text = '"a\r\n""b"""\t"x", "y"\t"Smith, John"\r\n\t"open\r\n';
  assert.deepEqual(parseCells(text), [
    ['a\n"b"', '"x", "y"', '"Smith, John"'],
    ["", '"open'],
  ]);
});

test("a copied cell is never a formula", () => {
  assert.equal(formatCells([["=1+1", "+44", "@a", "-a", "007", "-5", "-"]]), "'=1+1\t'+44\t'@a\t'-a\t'007\t-5\t-\n");
});

test("a paste adds rows, skips blank new ones, and repeats across a selection", () => {
  const table = paste(empty, {}, parseCells("1\tx\n\n2\n3\tz\tnote"));
  assert.deepEqual(show(table), ["1,x,", "2,,", "3,z,note"]);
  const filled = paste(table, { bottom: 2, left: 1, right: 1 }, [["x"]]);
  assert.deepEqual(show(filled), ["1,x,", "2,x,", "3,x,note"]);
  assert.equal(filled.rows[0], table.rows[0]);
  assert.equal(filled.rows[1].id, table.rows[1].id);
  assert.equal(paste(table, {}, [["1"]]), table);
});

test("removing a result removes its cells and the expectations of it", () => {
  const table = { ...paste(empty, {}, [["1", "x", "n"]]), testCases: [{ expected: [{ b: "x" }] }] };
  const next = arrangeColumns(table, "outputs", (items) => spliced(items, 0, 1));
  assert.deepEqual([show(next), next.testCases], [["1,n"], [{ expected: [{}] }]]);
});

test("a comparison reports only the lines that were touched", () => {
  const line = (id, text = "") => ({ keys: [undefined, `${id}`], cells: new Map([["a", text]]) });
  forSeeds(200, (below) => {
    const older = times(30, line);
    const [from, changed, removed] = [below(5), 15 + below(5), 20 + below(10)];
    let newer = moved(older, from, 7 + below(5));
    newer = spliced(spliced(newer, changed, 1, [line(changed, "x")]), removed, 1);
    newer = spliced(newer, below(29), 0, [line("new")]);
    const found = compareLines(older, newer).map((change) => `${change.kind} ${change.from}`);
    assert.deepEqual(found.sort(), ["added undefined", `changed ${changed}`, `moved ${from}`, `removed ${removed}`]);
  });
});
