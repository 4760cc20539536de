import chevronIcon from "icons/chevron-down.svg";
import { type ReactNode, useState } from "react";
import { Icon } from "../../../../shared/ui";

interface WorkGroupProps {
  label: string;
  /** Shown at the end of the heading, such as a count. */
  badge?: ReactNode;
  startsOpen?: boolean;
  /** Mounted only while the group is open, so a closed group loads nothing. */
  children: ReactNode;
}

/** A part of the work list that folds. */
export function WorkGroup({ label, badge, startsOpen = false, children }: WorkGroupProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <section className="work-group" aria-label={label}>
      <h2>
        <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          <Icon icon={chevronIcon} size={10} />
          <span className="truncate">{label}</span>
          {badge}
        </button>
      </h2>
      {isOpen && children}
    </section>
  );
}
