// Undo and redo. Every change of the document is recorded, so a stored step always fits the document that it meets.

import { type Bookmark, type Command, Plugin, type Transaction } from "prosemirror-state";
import type { Step } from "prosemirror-transform";

export const maxUndoLevels = 200;
/** Typing without a longer pause, at one place, is undone together. */
const groupMs = 750;

interface Change {
  /** They reverse the change, in this order. */
  steps: readonly Step[];
  selection: Bookmark;
}

interface History {
  done: readonly Change[];
  undone: readonly Change[];
  /** Where and when the last typing ended. */
  typing?: { position: number; time: number };
}

/** Marks a transaction as an undo level of its own. */
export const separate = (transaction: Transaction) => transaction.setMeta("separate", true);

export const history: Plugin<History> = new Plugin<History>({
  state: {
    init: () => ({ done: [], undone: [] }),
    apply(transaction, { done, undone, typing }, before) {
      if (!transaction.docChanged) return { done, undone, typing };
      const change = { steps: inverse(transaction), selection: before.selection.getBookmark() };
      const direction = transaction.getMeta(history);
      if (direction === "done") return { done: done.slice(0, -1), undone: [...undone, change] };
      if (direction === "undone") return { done: [...done, change], undone: undone.slice(0, -1) };
      const range = typedRange(transaction);
      const last = done.at(-1);
      const { time } = transaction;
      const isAdjacent = range && typing && range.from <= typing.position && typing.position <= range.oldTo;
      return {
        done:
          last && isAdjacent && time - typing.time < groupMs
            ? [...done.slice(0, -1), { ...last, steps: [...change.steps, ...last.steps] }]
            : [...done, change].slice(-maxUndoLevels),
        undone: [],
        typing: range && { position: range.to, time },
      };
    },
  },
});

export const undo = reverse("done");
export const redo = reverse("undone");

function reverse(stack: "done" | "undone"): Command {
  return (state, dispatch) => {
    const change = history.getState(state)[stack].at(-1);
    if (!change || !dispatch) return !!change;
    const transaction = state.tr.setMeta(history, stack);
    for (const step of change.steps) transaction.step(step);
    dispatch(transaction.setSelection(change.selection.resolve(transaction.doc)).scrollIntoView());
    return true;
  };
}

function inverse({ steps, docs, doc }: Transaction): Step[] {
  return steps.map((step, index) => step.invert(docs[index] ?? doc)).reverse();
}

/** Returns the one range that a transaction has replaced, unless it is a command, a paste or a drop. */
function typedRange(transaction: Transaction) {
  const ranges: { from: number; oldTo: number; to: number }[] = [];
  for (const step of transaction.steps) {
    step.getMap().forEach((from, oldTo, _, to) => {
      ranges.push({ from, oldTo, to });
    });
  }
  const isTyped = ranges.length === 1 && !transaction.getMeta("separate") && !transaction.getMeta("uiEvent");
  return isTyped ? ranges[0] : undefined;
}
