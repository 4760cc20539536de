import { type KeyboardEvent, type MouseEvent, type PointerEvent, useRef } from "react";
import type { ChartProps } from "./series";

/** Turns drags and keys into a chart's range. Without `range` it does nothing. */
export function useRange(range: ChartProps["range"], indexAt: (event: MouseEvent) => number) {
  const anchor = useRef<number>();
  const extend = (from: number, to: number) => {
    anchor.current ??= from;
    range?.onChange([Math.min(anchor.current, to), Math.max(anchor.current, to)]);
  };
  const pointerHandlers = range && {
    onPointerDown: (event: PointerEvent) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      anchor.current = undefined;
      extend(indexAt(event), indexAt(event));
    },
    onPointerMove: (event: PointerEvent) => {
      if (event.currentTarget.hasPointerCapture(event.pointerId)) extend(indexAt(event), indexAt(event));
    },
    // A touch has turned out to scroll the page.
    onPointerCancel: () => range.onChange(undefined),
  };
  /** @param next The index to which the key moves, if it does. */
  const handleKey = (event: KeyboardEvent, current: number, next: number | undefined) => {
    const { key, shiftKey } = event;
    if (key === "Enter" && range?.value) {
      // Otherwise the key would go on to the dialog that it opens.
      event.preventDefault();
      range.onEnter();
    }
    if (key === "Escape") range?.onChange(undefined);
    if (!range?.value || (next !== undefined && !shiftKey)) anchor.current = undefined;
    if (next !== undefined && shiftKey) extend(current, next);
  };
  return { pointerHandlers, handleKey };
}
