import { useLayoutEffect, useState } from "react";
import type { SheetState } from "./useSheet";

export const rowHeight = 34;
/** Rows are drawn in blocks, with one more on each side of the view, so that most scroll events change nothing. */
const blockRows = 8;

/** Returns the rows to draw: those in view, and the selection's corners, which hold the focus and are scrolled to. */
export function useVisibleRows({ element, last, selection }: SheetState): number[] {
  const [first, setFirst] = useState(0);
  const [count, setCount] = useState(0);
  useLayoutEffect(() => {
    const scroller = element.current;
    if (!scroller) return;
    const measure = () => {
      setFirst(Math.max(0, Math.floor(scroller.scrollTop / rowHeight / blockRows) - 1) * blockRows);
      setCount(Math.ceil(scroller.clientHeight / rowHeight) + 3 * blockRows);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(scroller);
    scroller.addEventListener("scroll", measure);
    return () => {
      observer.disconnect();
      scroller.removeEventListener("scroll", measure);
    };
  }, [element]);
  const inView = Array.from({ length: count }, (_, index) => first + index);
  return [...new Set([...inView, selection.active.row, selection.corner.row])]
    .filter((row) => row <= last.row)
    .sort((a, b) => a - b);
}
