import { useEffect, useRef, useState } from "react";
import type { Work } from "../model/work";

const aimingMs = 1500;

/** Keeps the order of the rows while the pointer moves over them, so that a click never opens another customer. */
export function useSteadyOrder(sorted: readonly Work[]) {
  const [held, hold] = useState<readonly string[]>();
  const timer = useRef<number>();
  useEffect(() => () => clearTimeout(timer.current), []);
  const place = ({ id }: Work) => (held?.includes(id) ? held.indexOf(id) : sorted.length + (held?.length ?? 0));
  return {
    ordered: [...sorted].sort((a, b) => place(a) - place(b)),
    handlers: {
      onPointerMove: () => {
        hold(held ?? sorted.map(({ id }) => id));
        clearTimeout(timer.current);
        timer.current = window.setTimeout(() => hold(undefined), aimingMs);
      },
      onPointerLeave: () => hold(undefined),
    },
  };
}
