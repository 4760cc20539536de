import { type PointerEvent, useEffect, useLayoutEffect, useRef, useState } from "react";
import { useLatest } from "../../../../shared/state";
import type { Box, Point } from "../layout/layout";

const minScale = 0.1;
const maxScale = 1.6;

const margin = 32;

const clamp = (value: number, low: number, high: number) => Math.max(low, Math.min(high, value));

/**
 * Pans and zooms content inside the element of `ref`: by dragging, pinching, or the wheel (with Ctrl, it zooms).
 * The content opens at full size, centred on x = 0 if it is too wide to be shown whole.
 */
export function useViewport(bounds: Box) {
  const ref = useRef<HTMLDivElement>(null);
  const [view, setView] = useState({ x: 0, y: 0, scale: 1, glides: false });
  const frame = () => ref.current?.getBoundingClientRect() ?? new DOMRect();

  const pan = useLatest((x: number, y: number) =>
    setView((last) => ({ ...last, x: last.x + x, y: last.y + y, glides: false })),
  );
  const zoom = useLatest((factor: number, at?: Point) => {
    const { left, top, width, height } = frame();
    const [x, y] = at ? [at.x - left, at.y - top] : [width / 2, height / 2];
    setView((last) => {
      const scale = clamp(last.scale * factor, minScale, maxScale);
      const ratio = scale / last.scale;
      return { x: x - (x - last.x) * ratio, y: y - (y - last.y) * ratio, scale, glides: !at };
    });
  });
  const fit = useLatest((smallest: number = minScale) => {
    const { width, height } = frame();
    const scale = clamp(
      Math.min((width - 2 * margin) / bounds.width, (height - 2 * margin) / bounds.height),
      smallest,
      1,
    );
    const centre = bounds.width * scale > width ? 0 : bounds.x + bounds.width / 2;
    setView({ x: Math.round(width / 2 - centre * scale), y: margin, scale, glides: smallest === minScale });
  });
  const reveal = useLatest((box: Box) => {
    const { width, height } = frame();
    setView(({ x, y, scale }) => ({
      x: clamp(x, margin - box.x * scale, width - margin - (box.x + box.width) * scale),
      y: clamp(y, margin - box.y * scale, height - 2 * margin - (box.y + box.height) * scale),
      scale,
      glides: true,
    }));
  });
  useLayoutEffect(() => fit(1), [fit]);
  useEffect(() => {
    const element = ref.current;
    const turn = (event: WheelEvent) => {
      event.preventDefault();
      if (event.ctrlKey || event.metaKey) zoom(Math.exp(clamp(event.deltaY, -20, 20) / -100), event);
      else if (event.shiftKey) pan(-event.deltaX || -event.deltaY, 0);
      else pan(-event.deltaX, -event.deltaY);
    };
    // React's wheel listeners are passive, and so cannot stop the browser's own zoom.
    element?.addEventListener("wheel", turn, { passive: false });
    return () => element?.removeEventListener("wheel", turn);
  }, [pan, zoom]);
  return { ref, view, zoom, fit, reveal, handlers: useGestures(pan, zoom) };
}

function useGestures(pan: (x: number, y: number) => void, zoom: (factor: number, at: Point) => void) {
  const pointers = useRef(new Map<number, Point>()).current;
  return {
    onPointerDown: ({ target, pointerId, pointerType, clientX: x, clientY: y }: PointerEvent) => {
      if (!(target instanceof Element) || (pointerType !== "touch" && target.closest("button"))) return;
      target.setPointerCapture(pointerId);
      pointers.set(pointerId, { x, y });
    },
    onPointerMove: ({ pointerId, clientX: x, clientY: y }: PointerEvent) => {
      const last = pointers.get(pointerId);
      if (!last) return;
      const other = [...pointers.values()].find((point) => point !== last);
      pointers.set(pointerId, { x, y });
      if (other)
        zoom(Math.hypot(x - other.x, y - other.y) / (Math.hypot(last.x - other.x, last.y - other.y) || 1), other);
      else pan(x - last.x, y - last.y);
    },
    onLostPointerCapture: ({ pointerId }: PointerEvent) => pointers.delete(pointerId),
  };
}
