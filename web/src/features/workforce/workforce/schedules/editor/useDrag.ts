import { type PointerEvent as ReactPointerEvent, useEffect, useRef, useState } from "react";
import type { AgentShifts } from "../../../../../shared/api/generated";
import { useLatest } from "../../../../../shared/state";
import { minute, quarter } from "../clock";
import { locate } from "./ShiftCell";
import { adjusted, type Edit, isSameCell, type Period, placed, replacing, shiftIn } from "./shifts";

const thresholdPixels = 4;

interface DragOptions {
  rows: readonly AgentShifts[];
  zone: string;
  axis?: Period;
  onDrop: (edit: Edit) => void;
}

/** Drags shifts and their parts with a mouse or a pen. A finger scrolls. Returns the edit that a drop would make. */
export function useDrag({ rows, zone, axis, onDrop }: DragOptions) {
  const [preview, setPreview] = useState<Edit>();
  const listeners = useRef<AbortController>();
  const drop = useLatest(onDrop);
  useEffect(() => () => listeners.current?.abort(), []);

  const begin = (down: ReactPointerEvent) => {
    const { cell, element, grip } = locate(down.target) ?? {};
    const shift = cell && shiftIn(rows, cell);
    if (!element || !grip || !shift || down.button !== 0 || down.pointerType === "touch") return;
    const perPixel = axis ? (axis.end - axis.start) / element.clientWidth : 0;
    const held = shift.activities.length === 1 ? { edge: grip.edge } : grip;
    let edit: Edit | undefined;
    let target = cell;

    const move = ({ clientX, clientY, altKey }: PointerEvent) => {
      if (!edit && Math.hypot(clientX - down.clientX, clientY - down.clientY) < thresholdPixels) return;
      const over = locate(document.elementFromPoint(clientX, clientY));
      if (over && !held.edge && held.block === undefined) target = over.cell;
      const step = altKey ? 5 * minute : quarter;
      const by = step * Math.round(((clientX - down.clientX) * perPixel) / step);
      // A hand that moves to another row drifts sideways.
      const isDrift = !isSameCell(target, cell) && Math.abs(by) <= quarter;
      const changed = placed(adjusted(shift, held, isDrift ? 0 : by, zone), target, zone);
      edit = replacing(shift, changed, shiftIn(rows, target), zone);
      setPreview(edit);
    };
    const end = () => {
      listeners.current?.abort();
      setPreview(undefined);
    };
    const release = () => {
      end();
      if (edit) drop(edit);
    };
    listeners.current?.abort();
    listeners.current = new AbortController();
    const { signal } = listeners.current;
    addEventListener("pointermove", move, { signal });
    addEventListener("pointerup", release, { signal });
    addEventListener("pointercancel", end, { signal });
    addEventListener("keydown", ({ key }) => key === "Escape" && end(), { signal });
  };
  return { preview, begin };
}
