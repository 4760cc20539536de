import { type FocusEvent, type PointerEvent, type ReactElement, useEffect, useRef, useState } from "react";
import { KeyHint } from "./KeyHint";
import { type Side, useFloating } from "./useFloating";
import "./Tooltip.css";

const hoverDelayMs = 400;

interface TooltipProps {
  text: string;
  shortcut?: string;
  side?: Side;
  children: ReactElement;
}

/** Shows a short text on hover or keyboard focus. The child needs an accessible name of its own. */
export function Tooltip({ children, ...content }: TooltipProps) {
  const [anchor, setAnchor] = useState<Element | null>(null);
  const timer = useRef<number>();
  useEffect(() => () => clearTimeout(timer.current), []);

  const showAfter = (element: Element | null, delayMs: number) => {
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => setAnchor(element), delayMs);
  };
  const hide = () => showAfter(null, 0);
  const handlers = {
    onPointerEnter: ({ currentTarget, pointerType }: PointerEvent) => {
      if (pointerType === "mouse") showAfter(currentTarget.firstElementChild, hoverDelayMs);
    },
    // The delay lets the pointer cross the gap onto the tooltip.
    onPointerLeave: () => showAfter(null, 100),
    onFocus: ({ currentTarget, target }: FocusEvent) => {
      if (target.matches(":focus-visible")) showAfter(currentTarget.firstElementChild, hoverDelayMs);
    },
    onBlur: hide,
    onClick: hide,
  };
  return (
    <span className="ui-tooltip-anchor" {...handlers}>
      {children}
      {anchor && <Bubble anchor={anchor} onDismiss={hide} {...content} />}
    </span>
  );
}

type BubbleProps = Omit<TooltipProps, "children"> & { anchor: Element; onDismiss: () => void };

function Bubble({ anchor, text, shortcut, side = "top", onDismiss }: BubbleProps) {
  const ref = useFloating(anchor, side, "center");
  useEffect(() => {
    document.addEventListener("keydown", onDismiss);
    return () => document.removeEventListener("keydown", onDismiss);
  }, [onDismiss]);
  return (
    <div ref={ref} className="ui-tooltip" role="tooltip">
      {text}
      {shortcut && <KeyHint shortcut={shortcut} />}
    </div>
  );
}
