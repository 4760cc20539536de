import type { ReactNode } from "react";
import { Logo } from "./Logo";
import "./EntryCard.css";

/** The centred card of the pages that come before the shell. */
export function EntryCard({
  title,
  description,
  children,
}: {
  title: string;
  description?: string;
  children: ReactNode;
}) {
  return (
    <div className="shell-entry">
      <Logo size={40} />
      <h1>{title}</h1>
      {description && <p className="muted">{description}</p>}
      <div className="shell-entry-card stack">{children}</div>
    </div>
  );
}
