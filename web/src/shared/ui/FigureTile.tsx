import infoIcon from "icons/info-circle.svg";
import type { ReactNode } from "react";
import { Link } from "../router";
import { formatNumber } from "../text";
import { Badge } from "./Badge";
import { toneIcons } from "./Banner";
import { Button } from "./Button";
import { Tooltip } from "./Tooltip";
import { t } from "./texts";
import "./FigureTile.css";

export interface Thresholds {
  warning?: number;
  critical?: number;
  /** The side of the limits that is bad. A value that equals a limit has not passed it. */
  direction: "above" | "below";
}

export function thresholdTone(value: number | null, thresholds?: Thresholds): "warning" | "danger" | undefined {
  if (value === null || !thresholds) return undefined;
  const passes = (limit?: number) =>
    limit !== undefined && (thresholds.direction === "above" ? value > limit : value < limit);
  if (passes(thresholds.critical)) return "danger";
  return passes(thresholds.warning) ? "warning" : undefined;
}

interface FigureTileProps {
  label: string;
  /** Null means that there is no data. */
  value: number | null;
  format?: (value: number) => string;
  thresholds?: Thresholds;
  /** The figure's definition, shown in a tooltip. */
  hint?: string;
  note?: ReactNode;
  /** Makes the figure a link. */
  to?: string;
}

/** One large figure. Past a threshold it changes colour and says so in words. */
export function FigureTile({ label, value, format = formatNumber, thresholds, hint, note, to }: FigureTileProps) {
  const tone = thresholdTone(value, thresholds);
  return (
    <figure className="ui-figure" aria-label={label} data-tone={tone}>
      <div className="ui-figure-label row">
        <span className="truncate">{label}</span>
        {hint && (
          <Tooltip text={hint}>
            <Button
              variant="ghost"
              size="small"
              icon={infoIcon}
              aria-label={t("about", { label })}
              aria-description={hint}
              data-square
            />
          </Tooltip>
        )}
      </div>
      <div className="ui-figure-value row">
        {value === null ? (
          <span className="muted">{t("noData")}</span>
        ) : (
          <strong>{to ? <Link to={to}>{format(value)}</Link> : format(value)}</strong>
        )}
        {tone && (
          <Badge tone={tone} icon={toneIcons[tone]}>
            {t(`threshold.${tone}`)}
          </Badge>
        )}
      </div>
      {note && <div className="ui-figure-note">{note}</div>}
    </figure>
  );
}

/** A row of tiles that wraps. */
export function FigureTiles({ children }: { children: ReactNode }) {
  return <div className="ui-figures">{children}</div>;
}
