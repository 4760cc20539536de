import { type MouseEvent, useRef } from "react";
import { type Cell, contains, only } from "./selection";
import type { SheetState } from "./useSheet";

/** Returns the cell under the pointer. A row's number is column -1. */
function cellAt({ target }: MouseEvent): Cell | undefined {
  if (!(target instanceof Element) || target.closest("input, [role=listbox]")) return undefined;
  const cell = target.closest<HTMLElement>("[data-column]");
  return cell ? { row: Number(cell.parentElement?.dataset.row), column: Number(cell.dataset.column) } : undefined;
}

/** Returns the mouse handlers of a sheet. Dragging selects cells or rows, or moves rows that were selected before. */
export function useSheetPointer(sheet: SheetState, edit: () => void) {
  const drag = useRef<{ mode: "cells" | "rows" | "move"; undoGroup: string; opensEditor: boolean }>();
  const { selection, bounds, last, select } = sheet;
  const selectRows = (from: number, to: number) =>
    select({ active: { row: from, column: 0 }, corner: { row: to, column: last.column } });

  const onMouseDown = (event: MouseEvent) => {
    const cell = cellAt(event);
    if (!cell) return;
    const isSelected = contains(bounds, { ...cell, column: Math.max(cell.column, 0) });
    if (event.button !== 0 && isSelected) return;
    const canMove = sheet.canEdit && isSelected && bounds.right - bounds.left === last.column && !event.shiftKey;
    const mode = cell.column >= 0 ? "cells" : canMove ? "move" : "rows";
    // A touch screen has no double click, so a second tap edits.
    const opensEditor = mode === "cells" && isSelected && matchMedia("(pointer: coarse)").matches;
    drag.current = { mode, undoGroup: `drag ${event.timeStamp}`, opensEditor };
    window.addEventListener(
      "mouseup",
      () => {
        drag.current = undefined;
      },
      { once: true },
    );
    if (mode === "rows") selectRows(event.shiftKey ? selection.active.row : cell.row, cell.row);
    if (mode === "cells") select(event.shiftKey ? { ...selection, corner: cell } : only(cell));
  };
  const onMouseOver = (event: MouseEvent) => {
    const cell = cellAt(event);
    if (!cell || !drag.current || event.buttons !== 1) return;
    const { mode, undoGroup } = drag.current;
    if (mode === "cells") select({ ...selection, corner: cell });
    else if (mode === "rows") selectRows(selection.active.row, cell.row);
    else if (cell.row < bounds.top) sheet.moveRows(cell.row - bounds.top, undoGroup);
    else if (cell.row > bounds.bottom) sheet.moveRows(cell.row - bounds.bottom, undoGroup);
  };
  return {
    onMouseDown,
    onMouseOver,
    onMouseUp: () => drag.current?.opensEditor && edit(),
    onDoubleClick: (event: MouseEvent) => (cellAt(event)?.column ?? -1) >= 0 && edit(),
  };
}
