import { type KeyboardEvent, type MouseEvent, type ReactNode, useEffect, useState } from "react";
import { type Side, useFloating } from "./useFloating";
import "./Popover.css";

interface TriggerAttributes {
  "aria-haspopup": "dialog";
  "aria-expanded": boolean;
  onClick: (event: MouseEvent<HTMLElement>) => void;
}

interface PopoverProps {
  label: string;
  side?: Side;
  trigger: (attributes: TriggerAttributes) => ReactNode;
  children: (close: () => void) => ReactNode;
}

/** A panel of controls beside a button. Escape closes it, and so does a click or the focus outside it. */
export function Popover({ trigger, ...panel }: PopoverProps) {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  return (
    <>
      {trigger({
        "aria-haspopup": "dialog",
        "aria-expanded": anchor !== null,
        onClick: (event) => setAnchor(anchor ? null : event.currentTarget),
      })}
      {anchor && <Panel anchor={anchor} setAnchor={setAnchor} {...panel} />}
    </>
  );
}

type PanelProps = Omit<PopoverProps, "trigger"> & { anchor: HTMLElement; setAnchor: (anchor: null) => void };

function Panel({ anchor, setAnchor, label, side = "bottom", children }: PanelProps) {
  const ref = useFloating(anchor, side, "start");
  useEffect(() => {
    (ref.current?.querySelector<HTMLElement>("input, select, button") ?? ref.current)?.focus();
    const closeIfOutside = ({ target }: Event) => {
      if (target instanceof Node && !ref.current?.contains(target) && !anchor.contains(target)) setAnchor(null);
    };
    const listeners = new AbortController();
    for (const type of ["pointerdown", "focusin"])
      document.addEventListener(type, closeIfOutside, { signal: listeners.signal });
    return () => listeners.abort();
  }, [ref, anchor, setAnchor]);
  const close = () => {
    anchor.focus();
    setAnchor(null);
  };
  const handleKey = (event: KeyboardEvent) => {
    // Enter in a field would submit a form around the panel.
    if (event.key === "Enter" && event.target instanceof HTMLInputElement) event.preventDefault();
    if (event.key !== "Escape") return;
    event.preventDefault();
    close();
  };
  return (
    <div
      ref={ref}
      className="ui-popover ui-floating"
      role="dialog"
      aria-label={label}
      tabIndex={-1}
      onKeyDown={handleKey}
    >
      {children(close)}
    </div>
  );
}
