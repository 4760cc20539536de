import type { Tone } from "./Badge";
import "./ProgressBar.css";

/** Progress from 0 to 1. Without a value, the bar shows only that work is in progress. */
export function ProgressBar({ label, value, tone = "accent" }: { label: string; value?: number; tone?: Tone }) {
  const percent = value === undefined ? undefined : Math.round(100 * Math.max(0, Math.min(1, value || 0)));
  return (
    <div className="ui-progress" role="progressbar" aria-label={label} aria-valuenow={percent} data-tone={tone}>
      <div style={{ width: `${percent ?? 25}%` }} />
    </div>
  );
}
