import type { ReactNode } from "react";

interface DetailSectionProps {
  title: string;
  action?: ReactNode;
  /** Makes it a landmark, to which a screen reader can jump. */
  isRegion?: boolean;
  children: ReactNode;
}

export function DetailSection({ title, action, isRegion, children }: DetailSectionProps) {
  return (
    <section className="details-section" aria-label={isRegion ? title : undefined}>
      <div className="details-heading">
        <h3>{title}</h3>
        {action}
      </div>
      {children}
    </section>
  );
}
