import plusIcon from "icons/plus-lg.svg";
import { type PointerEvent, useRef, useState } from "react";
import { formatNumber } from "../../../../shared/text";
import { Icon } from "../../../../shared/ui";
import type { Point } from "../layout/layout";
import { type Exit, exitKey, isNext, startId } from "../model/document";
import { t } from "../texts";
import type { Port } from "./drawing";

export interface GraphEditing {
  open: (exit: Exit) => void;
  connect: (exit: Exit, target: string) => void;
  remove: (step: string) => void;
}

interface ExitPortProps {
  port: Port;
  isVisited?: boolean;
  tabIndex: number;
  editing?: GraphEditing;
  onHover: (key: string | undefined) => void;
}

export const exitName = ({ step, label }: Exit) => (step === startId ? t("start") : `${step} › ${label}`);

/** An exit's label. In the editor, a click adds a step there, and a drag onto a step connects the two. */
export function ExitPort({ port, isVisited, tabIndex, editing, onHover }: ExitPortProps) {
  const { wire, handlers } = useWire(
    () => editing?.open(port),
    (target) => editing?.connect(port, target),
  );
  const shared = {
    className: "flows-port",
    style: { width: port.width },
    title: port.text || undefined,
    "data-kind": port.isConnected ? (isNext(port.path) ? "next" : "exception") : "open",
    "data-visited": isVisited,
    onPointerEnter: () => onHover(exitKey(port)),
    onPointerLeave: () => onHover(undefined),
  };
  const label = port.text && <span className="truncate">{port.text}</span>;
  if (!editing)
    return (
      <span {...shared}>
        {label}
        {port.count !== undefined && <b>{formatNumber(port.count)}</b>}
      </span>
    );
  const name = port.isConnected
    ? t("exitTo", { exit: exitName(port), target: port.target })
    : t("exitOpen", { exit: exitName(port) });
  return (
    <button type="button" aria-label={name} tabIndex={tabIndex} {...shared} {...handlers}>
      {label || <Icon icon={plusIcon} size={12} />}
      {wire && (
        <svg className="flows-wire" aria-hidden="true">
          <path d={`M0 0C0 40 ${wire.x} ${wire.y - 40} ${wire.x} ${wire.y}`} />
          <circle cx={wire.x} cy={wire.y} r={4} />
        </svg>
      )}
    </button>
  );
}

/** Tracks a drag out of a button. `wire` is the pointer's position from the middle of the button's lower edge. */
function useWire(onClick: () => void, onDrop: (step: string) => void) {
  const [wire, setWire] = useState<Point>();
  const wasDragged = useRef(false);
  const handlers = {
    onPointerDown: (event: PointerEvent) => {
      event.stopPropagation();
      wasDragged.current = false;
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    onPointerMove: ({ currentTarget, pointerId, clientX: x, clientY: y }: PointerEvent<HTMLElement>) => {
      if (!currentTarget.hasPointerCapture(pointerId)) return;
      const { left, right, top, bottom, width } = currentTarget.getBoundingClientRect();
      const scale = width / currentTarget.offsetWidth;
      wasDragged.current ||= x < left || x > right || y < top || y > bottom;
      if (wasDragged.current) setWire({ x: (x - left - width / 2) / scale, y: (y - bottom) / scale });
    },
    onPointerUp: ({ clientX, clientY }: PointerEvent) => {
      if (!wasDragged.current) return;
      const step = document.elementFromPoint(clientX, clientY)?.closest("[data-step]")?.getAttribute("data-step");
      if (step && step !== startId) onDrop(step);
      else onClick();
    },
    onLostPointerCapture: () => setWire(undefined),
    // A click by keyboard has the detail 0.
    onClick: ({ detail }: { detail: number }) => (detail === 0 || !wasDragged.current) && onClick(),
  };
  return { wire, handlers };
}
