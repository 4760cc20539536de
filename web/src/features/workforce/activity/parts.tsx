import previousIcon from "icons/chevron-left.svg";
import nextIcon from "icons/chevron-right.svg";
import type { ReactNode } from "react";
import { Link } from "../../../shared/router";
import { Button, IconButton } from "../../../shared/ui";
import { t } from "./texts";

/** How often the pages read their data again. */
export const refreshMs = 15_000;

/** A titled region, with a link or a control beside the title. */
export function Card({ title, action, children }: { title: string; action?: ReactNode; children: ReactNode }) {
  return (
    <section className="activity-card ui-section stack" aria-label={title}>
      <div className="activity-line">
        <h2>{title}</h2>
        {action}
      </div>
      {children}
    </section>
  );
}

interface ItemProps {
  title: string;
  /** Makes the title a link, and the whole item its click target. */
  to?: string;
  /** Lines below the title. Empty ones are left out. */
  lines?: readonly (string | false | null | undefined)[];
  /** Badges and buttons at the end. */
  children?: ReactNode;
}

/** An entry of a list with the class `activity-items`. */
export function Item({ title, to, lines = [], children }: ItemProps) {
  return (
    <li className="activity-item">
      <div>
        <strong>{to ? <Link to={to}>{title}</Link> : title}</strong>
        {[...new Set(lines)].map((line) => line && <p key={line}>{line}</p>)}
      </div>
      {children && <div className="row">{children}</div>}
    </li>
  );
}

interface StepperProps {
  unit: "week" | "month";
  label: string;
  onStep: (step: 1 | -1) => void;
  /** Absent while the present period is shown. */
  onToday?: () => void;
}

export function Stepper({ unit, label, onStep, onToday }: StepperProps) {
  return (
    <div className="activity-stepper row">
      <IconButton icon={previousIcon} label={t(`previous.${unit}`)} onClick={() => onStep(-1)} />
      <strong aria-live="polite">{label}</strong>
      <IconButton icon={nextIcon} label={t(`next.${unit}`)} onClick={() => onStep(1)} />
      {onToday && (
        <Button size="small" onClick={onToday}>
          {t("today")}
        </Button>
      )}
    </div>
  );
}
