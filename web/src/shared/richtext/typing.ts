// The keys of the editor, and the formatting that typed text starts.

import type { Command } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { splitLinks } from "../text/links";
import { matchesShortcut } from "../ui";
import * as commands from "./commands";
import { redo, separate, undo } from "./history";
import { marks, nodes } from "./schema";

export const shortcuts = {
  bold: "mod+b",
  italic: "mod+i",
  underline: "mod+u",
  strike: "mod+shift+x",
  link: "mod+k",
  undo: "mod+z",
  redo: "mod+shift+z",
} as const;

const formatKeys: [string, Command][] = [
  [shortcuts.bold, commands.toggleMark(marks.bold)],
  [shortcuts.italic, commands.toggleMark(marks.italic)],
  [shortcuts.underline, commands.toggleMark(marks.underline)],
  [shortcuts.strike, commands.toggleMark(marks.strike)],
  [shortcuts.undo, undo],
  [shortcuts.redo, redo],
  ["mod+y", redo],
];

const blockStarts = new Map<string, Command>([
  ["-", commands.toggleList(nodes.bullets)],
  ["*", commands.toggleList(nodes.bullets)],
  ["1.", commands.toggleList(nodes.numbers)],
  [">", commands.toggleQuote],
]);

/** Runs a command as an undo level of its own. */
export function run(view: EditorView, command: Command): boolean {
  return command(view.state, (transaction) => view.dispatch(separate(transaction)));
}

export function handleKey(view: EditorView, event: KeyboardEvent): boolean {
  const format = formatKeys.find(([shortcut]) => matchesShortcut(event, shortcut))?.[1];
  if (format) return run(view, format);
  switch (event.key) {
    case "Enter":
      linkLastWord(view);
      return run(view, event.shiftKey ? commands.breakLine : commands.newLine);
    case "Backspace":
      return run(view, commands.deleteBackward);
    case "Delete":
      return run(view, commands.deleteForward);
    // Where it cannot change an item's level, Tab moves the focus as usual.
    case "Tab":
      return event.shiftKey
        ? view.state.selection.$from.depth > 4 && run(view, commands.outdent)
        : run(view, commands.indent);
    default:
      return false;
  }
}

/** A space turns the web address before it into a link, and a marker at the start of a line into a list or quote. */
export function handleText(view: EditorView, from: number, to: number, text: string): boolean {
  if ((text !== " " && text !== "\u00a0") || from !== to || view.composing) return false;
  const { doc } = view.state;
  const position = doc.resolve(from);
  const block = position.depth === 1 ? blockStarts.get(doc.textBetween(position.start(), from, "", "\n")) : undefined;
  view.dispatch(view.state.tr.insertText(" ", from).scrollIntoView());
  if (!block) {
    linkLastWord(view, from);
    return true;
  }
  // One transaction, so that one undo gives the marker back.
  const transaction = view.state.tr.delete(position.start(), from + 1);
  block(view.state.apply(transaction), ({ steps }) => {
    for (const step of steps) transaction.step(step);
  });
  view.dispatch(separate(transaction));
  return true;
}

function linkLastWord(view: EditorView, end = view.state.selection.from): void {
  const { doc, tr } = view.state;
  const word = doc.textBetween(doc.resolve(end).start(), end, " ", " ").split(/\s/).at(-1) ?? "";
  let start = end - word.length;
  if (doc.rangeHasMark(start, end, marks.link)) return;
  for (const { text, href } of splitLinks(word)) {
    if (href) tr.addMark(start, start + text.length, marks.link.create({ href }));
    start += text.length;
  }
  if (tr.docChanged) view.dispatch(tr);
}
