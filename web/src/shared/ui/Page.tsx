import chevronIcon from "icons/chevron-right.svg";
import type { ReactNode } from "react";
import { Link, usePageTitle } from "../router";
import { Icon } from "./Icon";
import "./Page.css";

interface PageProps {
  title: string;
  /** The page above this one, linked before the title. */
  parent?: { label: string; to: string };
  /** Controls at the end of the header. */
  actions?: ReactNode;
  children: ReactNode;
}

/** A page with a fixed header and a scrolling body. It also names the browser tab. */
export function Page({ title, parent, actions, children }: PageProps) {
  usePageTitle(title);
  return (
    <div className="ui-page">
      <div className="ui-page-header">
        <div className="ui-page-title row">
          {parent && (
            <>
              <Link to={parent.to}>{parent.label}</Link>
              <Icon icon={chevronIcon} size={10} />
            </>
          )}
          <h1 className="truncate">{title}</h1>
        </div>
        {actions}
      </div>
      <div className="ui-page-body">{children}</div>
    </div>
  );
}

/** A titled card on a page. */
export function Section({
  title,
  description,
  children,
}: {
  title: string;
  description?: string;
  children: ReactNode;
}) {
  return (
    <section className="ui-section stack">
      <div>
        <h2>{title}</h2>
        {description && <p className="muted">{description}</p>}
      </div>
      {children}
    </section>
  );
}
