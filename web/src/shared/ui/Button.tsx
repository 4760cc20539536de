import type { ButtonHTMLAttributes, MouseEvent, ReactNode } from "react";
import { Link } from "../router";
import { Icon } from "./Icon";
import { Spinner } from "./Loading";
import { Tooltip } from "./Tooltip";
import "./Button.css";

interface Appearance {
  variant?: "primary" | "secondary" | "ghost" | "danger";
  size?: "medium" | "small";
  icon?: string;
}

export interface ButtonProps extends Appearance, ButtonHTMLAttributes<HTMLButtonElement> {
  /** Shows a spinner and ignores clicks. Unlike `disabled`, it keeps the keyboard focus. */
  busy?: boolean;
}

const ignore = (event: MouseEvent) => event.preventDefault();

export function Button({ variant = "secondary", size, icon, busy, className = "", children, ...rest }: ButtonProps) {
  return (
    <button
      type="button"
      className={`ui-button ${className}`}
      data-variant={variant}
      data-size={size}
      aria-disabled={busy || undefined}
      {...rest}
      onClick={busy ? ignore : rest.onClick}
    >
      {busy ? <Spinner decorative /> : icon && <Icon icon={icon} />}
      {children}
    </button>
  );
}

type IconButtonProps = Omit<ButtonProps, "children"> & { icon: string; label: string; shortcut?: string };

/** A button that shows only an icon. `label` is its accessible name and its tooltip. */
export function IconButton({ label, shortcut, ...rest }: IconButtonProps) {
  return (
    <Tooltip text={label} shortcut={shortcut}>
      <Button variant="ghost" aria-label={label} data-square {...rest} />
    </Tooltip>
  );
}

type LinkButtonProps = Appearance & { to: string; newTab?: boolean; external?: boolean; children: ReactNode };

/** A link that looks like a button. An `external` one leaves the app. */
export function LinkButton({ to, newTab, external, variant = "secondary", size, icon, children }: LinkButtonProps) {
  const shared = { className: "ui-button", "data-variant": variant, "data-size": size };
  const content = (
    <>
      {icon && <Icon icon={icon} />}
      {children}
    </>
  );
  return newTab || external ? (
    <a href={to} target={newTab ? "_blank" : undefined} rel="noreferrer" {...shared}>
      {content}
    </a>
  ) : (
    <Link to={to} {...shared}>
      {content}
    </Link>
  );
}
