import waitIcon from "icons/hourglass-split.svg";
import { useServerNow } from "../../../../shared/api";
import { formatDuration } from "../../../../shared/text";
import { Badge } from "../../../../shared/ui";
import { t } from "../texts";

const hour = 3600;
const day = 24 * hour;

/** How long a customer has awaited an answer. It turns amber after `patience` seconds, and red after three times that. */
export function WaitTimer({ since, patience }: { since: number; patience: number }) {
  const seconds = (useServerNow() - since) / 1000;
  const text =
    seconds < hour
      ? formatDuration(seconds)
      : seconds < 2 * day
        ? t("hours", { count: Math.floor(seconds / hour) })
        : t("days", { count: Math.floor(seconds / day) });
  return (
    <span className="countdown work-wait" role="timer" aria-label={t("awaitsAnswer")} title={t("awaitsAnswer")}>
      <Badge tone={seconds < patience ? "neutral" : seconds < 3 * patience ? "warning" : "danger"} icon={waitIcon}>
        {text}
      </Badge>
    </span>
  );
}
