import type { ButtonHTMLAttributes, ReactNode } from "react";

type RailButtonProps = ButtonHTMLAttributes<HTMLButtonElement> & { label?: string; children: ReactNode };

/** A button in the rail: an icon or avatar, with a short label below it. */
export function RailButton({ label, children, ...rest }: RailButtonProps) {
  return (
    <button type="button" className="shell-rail-item" {...rest}>
      <span className="shell-rail-icon">{children}</span>
      {label && <span className="shell-rail-label truncate">{label}</span>}
    </button>
  );
}
