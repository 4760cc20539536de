import { type KeyboardEvent, useEffect, useRef } from "react";
import { useLatest } from "../../../../shared/state";
import { matchesShortcut } from "../../../../shared/ui";
import { rowActions } from "./rowActions";
import { afterKey, neighbour, only } from "./selection";
import type { SheetState } from "./useSheet";

/** Returns the key handler of a sheet whose cell is not being edited. `edit` gets the character that was typed. */
export function useSheetKeys(sheet: SheetState, edit: (typed?: string) => void) {
  const previousKey = useRef("");
  const { selection, last, select } = sheet;
  const { active, corner } = selection;
  const lastFilled = { ...last, row: sheet.table.rows.length - 1 };

  const commandFor = (event: KeyboardEvent): (() => void) | undefined => {
    const { key, shiftKey } = event;
    const far = event.ctrlKey || event.metaKey;
    const action = rowActions(sheet).find(({ shortcut }) => shortcut && matchesShortcut(event, shortcut));
    if (action) return () => action.disabled || action.run();
    const target = !event.altKey && afterKey(key, far, shiftKey ? corner : active, far || shiftKey ? lastFilled : last);
    if (target) return () => select(shiftKey ? { active, corner: target } : only(target));
    if (key === "Tab") {
      // Tab after Escape leaves the sheet, so that a long table is no keyboard trap.
      const next = previousKey.current === "Escape" ? undefined : neighbour(active, shiftKey ? -1 : 1, last);
      return next && (() => select(only(next)));
    }
    if (matchesShortcut(event, "mod+a")) return () => select({ active: { row: 0, column: 0 }, corner: lastFilled });
    if (key === " " && shiftKey)
      return () => select({ active: { ...active, column: 0 }, corner: { ...corner, column: last.column } });
    if (key === "Escape") return () => select(only(active));
    if (key === "Enter" || key === "F2") return () => edit();
    if (key === "Delete" || key === "Backspace") return sheet.clear;
    if (key === "Dead" || key === "Process") return () => edit("");
    return key.length === 1 && (!far || event.getModifierState("AltGraph")) ? () => edit(key) : undefined;
  };
  return (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget || event.key === "Shift") return;
    const command = commandFor(event);
    previousKey.current = event.key;
    if (command) event.preventDefault();
    command?.();
  };
}

/** Copies, cuts and pastes while the sheet has the focus. Outside a text field, browsers send these to the document. */
export function useSheetClipboard(sheet: SheetState): void {
  const handle = useLatest((event: ClipboardEvent) => {
    const data = event.clipboardData;
    if (!data || document.activeElement !== sheet.element.current) return;
    event.preventDefault();
    if (event.type !== "paste") data.setData("text/plain", sheet.copy());
    else if (data.getData("text/plain")) sheet.paste(data.getData("text/plain"));
    if (event.type === "cut") sheet.clear();
  });
  useEffect(() => {
    const listeners = new AbortController();
    for (const type of ["copy", "cut", "paste"] as const)
      document.addEventListener(type, handle, { signal: listeners.signal });
    return () => listeners.abort();
  }, [handle]);
}
