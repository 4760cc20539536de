import { useServerNow } from "../../../shared/api";
import { formatDuration } from "../../../shared/text";
import { Badge } from "../../../shared/ui";
import "./Countdown.css";

const urgentSeconds = 10;

/** The time that remains until a deadline of the server. */
export function Countdown({ until, label }: { until: string; label: string }) {
  const seconds = Math.ceil((Date.parse(until) - useServerNow(250)) / 1000);
  return (
    <span className="countdown" role="timer" aria-label={label}>
      <Badge tone={seconds <= urgentSeconds ? "danger" : "neutral"}>{formatDuration(seconds)}</Badge>
    </span>
  );
}

/** The time that has passed since a moment of the server. */
export function Stopwatch({ since }: { since: string }) {
  return <span className="countdown">{formatDuration((useServerNow() - Date.parse(since)) / 1000)}</span>;
}
