import assert from "node:assert/strict";
import test from "node:test";
import { EditorState, TextSelection } from "prosemirror-state";
import { forSeeds } from "../../testing/seeded";
import * as commands from "../commands";
import { history, maxUndoLevels, redo, separate, undo } from "../history";
import { htmlOfChatMarkup, htmlOfText, linkAddress, withoutStyles } from "../markup";
import { marks, nodes, schema, sliceOfMarkup, sliceOfText } from "../schema";
import { toHtml, toText } from "../serializing";

class Editor {
  state = EditorState.create({ schema, plugins: [history] });
  time = 0;

  dispatch = (transaction) => {
    this.state = this.state.apply(transaction.setTime(this.time));
  };
  run = (command) => command(this.state, (transaction) => this.dispatch(separate(transaction)));
  type = (text) => this.dispatch(this.state.tr.insertText(text));
  paste = (slice) => this.dispatch(separate(this.state.tr.replaceSelection(slice)));
  select = (from, to) => {
    const { doc, tr } = this.state;
    this.dispatch(tr.setSelection(TextSelection.between(doc.resolve(from), doc.resolve(to))));
  };
  get html() {
    return toHtml(this.state.doc, (source) => source).replaceAll(' dir="auto"', "");
  }
  get text() {
    return toText(this.state.doc, (source) => source);
  }
}

const anyCommand = [
  commands.newLine,
  commands.breakLine,
  commands.deleteBackward,
  commands.deleteForward,
  commands.toggleMark(marks.bold),
  commands.toggleList(nodes.bullets),
  commands.toggleList(nodes.numbers),
  commands.toggleQuote,
  commands.indent,
  commands.outdent,
  commands.setLink("https://shop.example"),
  commands.setLink(undefined),
];

test("any edits keep the document valid, and are undone and redone exactly", () => {
  forSeeds(400, (below) => {
    const editor = new Editor();
    const start = editor.state.doc;
    for (let count = 0; count < 60; count += 1) {
      const choice = below(10);
      const position = below(editor.state.doc.content.size + 1);
      editor.time += below(1000);
      if (choice < 2) editor.type("ab");
      else if (choice < 4) editor.select(position, below(2) ? position : below(editor.state.doc.content.size + 1));
      else if (choice === 4) editor.paste(sliceOfMarkup(["- a\n- b", "a\n\n**b**", "a\n1. b\n2. c"][below(3)], []));
      else if (choice === 5) editor.run(below(2) ? undo : redo);
      else editor.run(anyCommand[below(anyCommand.length)]);
      editor.state.doc.check();
    }
    const end = editor.state.doc;
    let levels = 0;
    while (editor.run(undo)) levels += 1;
    assert.ok(editor.state.doc.eq(start));
    while (levels-- > 0) editor.run(redo);
    assert.ok(editor.state.doc.eq(end));
  });
});

test("typing is undone up to the last pause, and a new edit ends the redo", () => {
  const editor = new Editor();
  for (const [time, text] of [
    [0, "He"],
    [300, "llo"],
    [5000, " you"],
  ]) {
    editor.time = time;
    editor.type(text);
  }
  editor.run(undo);
  assert.equal(editor.text, "Hello");
  editor.run(undo);
  assert.equal(editor.html, "");
  editor.type("Bye");
  assert.equal(editor.run(redo), false);
});

test("the oldest changes leave the history", () => {
  const editor = new Editor();
  for (let count = 0; count < maxUndoLevels + 3; count += 1) editor.paste(sliceOfText("x", []));
  while (editor.run(undo));
  assert.equal(editor.text, "xxx");
});

test("Enter in an empty item leaves the list, and Backspace joins the line to its last item", () => {
  const editor = new Editor();
  editor.run(commands.toggleList(nodes.numbers));
  editor.type("One");
  editor.run(commands.newLine);
  editor.run(commands.newLine);
  editor.type("After");
  assert.equal(editor.html, "<ol><li><div>One</div></li></ol><div>After</div>");
  editor.select(10, 10);
  editor.run(commands.deleteBackward);
  assert.equal(editor.text, "1. OneAfter");
});

test("a standard response gets its formatting, and its HTML stays text", () => {
  const editor = new Editor();
  editor.paste(sliceOfMarkup("Hi <b>,\n\n- **One**\n- [Two](https://shop.example/a)\nBye", []));
  assert.equal(
    editor.html,
    "<div>Hi &lt;b&gt;,</div><div><br></div><ul><li><div><b>One</b></div></li>" +
      '<li><div><a href="https://shop.example/a">Two</a></div></li></ul><div>Bye</div>',
  );
  assert.equal(editor.text, "Hi <b>,\n\n- One\n- Two (https://shop.example/a)\nBye");
});

test("a response keeps its numbers, its crossed-out text and its direction, with and without the editor", () => {
  const editor = new Editor();
  const text = "Hi\n3. ~~49~~ 39\n4. Pay\nשלום\n- אחת\n- שתיים";
  editor.paste(sliceOfMarkup(text, []));
  assert.equal(editor.text, text.replaceAll("~~", "~"));
  for (const html of [editor.html, htmlOfChatMarkup(text)]) {
    assert.match(html, /<ol start="3"><li>(<div>)?<s>49<\/s> 39.*<div dir="rtl">שלום<\/div><ul dir="rtl">/);
  }
});

test("plain text has the same HTML with and without the editor", () => {
  const editor = new Editor();
  const text = ' a  "b" & <c>\n\nd';
  editor.paste(sliceOfText(text, []));
  assert.equal(editor.html, htmlOfText(text).replaceAll(' dir="auto"', ""));
  assert.equal(editor.text, text);
});

test("a link is a web, mail or phone address", () => {
  const entered = ["shop.example/a", "zoe@shop.example", "tel:+4930123", "javascript:run()", "data:text/html,a", "/a"];
  const expected = ["https://shop.example/a", "mailto:zoe@shop.example", "tel:+4930123"];
  assert.deepEqual(
    entered.flatMap((each) => linkAddress(each) ?? []),
    expected,
  );
});

test("pasted HTML loses its styles and handlers, and keeps the gaps between paragraphs that had margins", () => {
  assert.equal(
    withoutStyles('<style>p{}</style><p STYLE="a" onclick=b>style=1</p> <p>b</p><p class=MsoNormal>c</p>'),
    '<p data-STYLE="a" data-onclick=b>style=1</p><div><br></div><p>b</p><p class=MsoNormal>c</p>',
  );
});
