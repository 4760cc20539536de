import type { ReactNode } from "react";
import { Icon } from "./Icon";
import "./Badge.css";

export type Tone = "neutral" | "accent" | "success" | "warning" | "danger";

interface BadgeProps {
  tone?: Tone;
  icon?: string;
  /** Draws a filled pill that attracts the eye, for counts of unread things. Use it with `accent` or `danger`. */
  solid?: boolean;
  children: ReactNode;
}

export function Badge({ tone = "neutral", icon, solid, children }: BadgeProps) {
  return (
    <span className="ui-badge" data-tone={tone} data-solid={solid || undefined}>
      {icon && <Icon icon={icon} size={11} />}
      <span className="truncate">{children}</span>
    </span>
  );
}

/** A coloured dot. Put the state in words beside it: colour alone is not enough. */
export function StatusDot({ tone }: { tone: Tone }) {
  return <span className="ui-dot" data-tone={tone} />;
}
