import type { MarkType, NodeType, ResolvedPos } from "prosemirror-model";
import { liftListItem, sinkListItem, splitListItem, wrapInList } from "prosemirror-schema-list";
import { type Command, type EditorState, Selection, TextSelection, type Transaction } from "prosemirror-state";
import { findWrapping, liftTarget } from "prosemirror-transform";
import { childrenOf, marks, nodes, schema } from "./schema";

/** Makes a command from a function that returns its transaction, or nothing if it does not apply. */
function command(make: (state: EditorState) => Transaction | undefined): Command {
  return (state, dispatch) => {
    const transaction = make(state);
    if (transaction) dispatch?.(transaction.scrollIntoView());
    return !!transaction;
  };
}

function firstOf(...commands: Command[]): Command {
  return (state, dispatch) => commands.some((each) => each(state, dispatch));
}

/** Block commands need a selection that starts and ends in lines, which "select all" is not. */
function onLines(inner: Command): Command {
  return (state, dispatch) => {
    const { $from, $to } = state.selection;
    const lines = $from.depth > 0 ? state : state.apply(state.tr.setSelection(TextSelection.between($from, $to)));
    return inner(lines, dispatch);
  };
}

const marksAtCursor = ({ storedMarks, selection }: EditorState) => storedMarks ?? selection.$from.marks();

export function hasMark(state: EditorState, type: MarkType): boolean {
  const { from, to, empty } = state.selection;
  return empty ? !!type.isInSet(marksAtCursor(state)) : state.doc.rangeHasMark(from, to, type);
}

export function toggleMark(type: MarkType): Command {
  return command((state) => {
    const { tr, selection } = state;
    const { from, to, empty } = selection;
    if (hasMark(state, type)) return empty ? tr.removeStoredMark(type) : tr.removeMark(from, to, type);
    return empty ? tr.addStoredMark(type.create()) : tr.addMark(from, to, type.create());
  });
}

/** Returns the depth of the innermost ancestor of one of these types, or 0. */
function depthIn(position: ResolvedPos, ...types: NodeType[]): number {
  let depth = position.depth;
  while (depth > 0 && !types.includes(position.node(depth).type)) depth--;
  return depth;
}

export function listAt({ selection: { $from } }: EditorState): NodeType | undefined {
  const depth = depthIn($from, nodes.bullets, nodes.numbers);
  return depth > 0 ? $from.node(depth).type : undefined;
}

export const isInQuote = ({ selection }: EditorState) => depthIn(selection.$from, nodes.quote) > 0;
export const outdent = liftListItem(nodes.item);
export const indent = sinkListItem(nodes.item);

export function toggleList(type: NodeType): Command {
  return onLines((state, dispatch) => {
    const present = listAt(state);
    if (!present) return wrapInList(type)(state, dispatch);
    if (present === type) return outdent(state, dispatch);
    const { $from } = state.selection;
    dispatch?.(state.tr.setNodeMarkup($from.before(depthIn($from, present)), type));
    return true;
  });
}

const leaveQuote = command(({ selection: { $from, $to }, tr }) => {
  const range = $from.blockRange($to, ({ type }) => type === nodes.quote);
  const depth = range && liftTarget(range);
  return range && depth !== undefined ? tr.lift(range, depth) : undefined;
});

/** Quotes the selected lines, or the whole list that they are in. */
const enterQuote = command(({ selection: { $from, $to }, tr }) => {
  const range = $from.blockRange($to, ({ type }) => type === nodes.doc);
  const wrappers = range && findWrapping(range, nodes.quote);
  return range && wrappers ? tr.wrap(range, wrappers) : undefined;
});

export const toggleQuote = onLines(firstOf(leaveQuote, enterQuote));

/** Leaves the list or quote that directly holds the cursor's line. */
const leaveBlock: Command = (state, dispatch) => {
  const { $from } = state.selection;
  if ($from.depth < 2) return false;
  return ($from.node(-1).type === nodes.item ? outdent : leaveQuote)(state, dispatch);
};

const splitLine = command((state) => {
  const kept = marksAtCursor(state).filter(({ type }) => type !== marks.link);
  const transaction = state.tr.deleteSelection();
  return transaction.split(transaction.selection.from).ensureMarks(kept);
});

const leaveIfEmpty: Command = (state, dispatch) =>
  state.selection.empty && state.selection.$from.parent.childCount === 0 && leaveBlock(state, dispatch);

export const newLine = onLines(firstOf(leaveIfEmpty, splitListItem(nodes.item), splitLine));
export const breakLine = onLines(command(({ tr }) => tr.replaceSelectionWith(nodes.lineBreak.create())));

const deleteSelection = command(({ selection, tr }) => (selection.empty ? undefined : tr.deleteSelection()));

/** Joins the cursor's line to its neighbour. Within a line, the browser deletes, because it knows the characters. */
function joinLine(direction: -1 | 1): Command {
  return command(({ selection: { $from }, doc, tr }) => {
    if ($from.parentOffset !== (direction < 0 ? 0 : $from.parent.content.size)) return undefined;
    const other = Selection.findFrom(doc.resolve(direction < 0 ? $from.before() : $from.after()), direction, true);
    if (!other) return undefined;
    const from = Math.min(other.from, $from.pos);
    tr.delete(from, Math.max(other.from, $from.pos));
    return tr.setSelection(TextSelection.create(tr.doc, from));
  });
}

const leaveAtStart: Command = (state, dispatch) => {
  const { $from } = state.selection;
  return $from.parentOffset === 0 && $from.index(-1) === 0 && leaveBlock(state, dispatch);
};

export const deleteBackward = firstOf(deleteSelection, leaveAtStart, joinLine(-1));
export const deleteForward = firstOf(deleteSelection, joinLine(1));

/** Returns the link that the selection starts in, with its whole range. */
export function linkAt({ selection: { $from } }: EditorState) {
  let found: { href: string; from: number; to: number } | undefined;
  let position = $from.start();
  for (const child of childrenOf($from.parent)) {
    const href = marks.link.isInSet(child.marks)?.attrs.href;
    const to = position + child.nodeSize;
    if (found && found.href === href && found.to === position) found.to = to;
    else if (href && position <= $from.pos) found = { href: String(href), from: position, to };
    position = to;
  }
  return found && found.to >= $from.pos ? found : undefined;
}

/** Links the selection, or changes the link at the cursor, or inserts the address. Without one, removes the link. */
export function setLink(href: string | undefined): Command {
  return command((state) => {
    const { selection, tr } = state;
    const { from, to } = (selection.empty && linkAt(state)) || selection;
    if (!href) return tr.removeMark(from, to, marks.link);
    const link = marks.link.create({ href });
    if (from < to) return tr.addMark(from, to, link);
    return tr.replaceWith(from, to, schema.text(href.replace(/^(mailto|tel):/i, ""), [link]));
  });
}
