import successIcon from "icons/check-circle-fill.svg";
import dangerIcon from "icons/exclamation-circle-fill.svg";
import warningIcon from "icons/exclamation-triangle-fill.svg";
import infoIcon from "icons/info-circle-fill.svg";
import type { ReactNode } from "react";
import type { Tone } from "./Badge";
import { Icon } from "./Icon";
import "./Banner.css";

export const toneIcons: Record<Tone, string> = {
  neutral: infoIcon,
  accent: infoIcon,
  success: successIcon,
  warning: warningIcon,
  danger: dangerIcon,
};

interface BannerProps {
  tone?: Tone;
  icon?: string;
  /** Buttons at the end of the banner. */
  action?: ReactNode;
  /** Spans a pane from edge to edge, without rounded corners. */
  flush?: boolean;
  children: ReactNode;
}

/** A message that stays as long as its cause does. */
export function Banner({ tone = "accent", icon, action, flush, children }: BannerProps) {
  return (
    <div className="ui-banner" data-tone={tone} data-flush={flush} role={tone === "danger" ? "alert" : "status"}>
      <Icon icon={icon ?? toneIcons[tone]} />
      <div className="ui-banner-text">{children}</div>
      {action}
    </div>
  );
}
