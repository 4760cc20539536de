import menuIcon from "icons/list.svg";
import { type ReactNode, useState } from "react";
import { closestTo, Link, usePath } from "../router";
import { Button } from "./Button";
import { Icon } from "./Icon";
import { useCurrentInView } from "./useCurrentInView";
import "./SideNavigation.css";

interface SideNavigationProps {
  label: string;
  /** A group without links is left out. */
  groups: readonly { title?: string; links: readonly { to: string; title: string; icon: string }[] }[];
  /** The present page. */
  children: ReactNode;
}

/** Lists an area's pages beside the present one. In a narrow window the list folds into a button. */
export function SideNavigation({ label, groups, children }: SideNavigationProps) {
  const path = usePath();
  const [isOpen, setOpen] = useState(false);
  const current = closestTo(
    path,
    groups.flatMap(({ links }) => links.map(({ to }) => to)),
    (to) => to.replace(/\?.*/, ""),
  );
  const navigation = useCurrentInView(`${current} ${isOpen}`);
  return (
    <div className="ui-side-layout">
      <nav ref={navigation} className="ui-side-navigation" aria-label={label}>
        <p>{label}</p>
        <Button variant="ghost" icon={menuIcon} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {label}
        </Button>
        {groups
          .filter(({ links }) => links.length > 0)
          .map((group) => (
            <div key={group.title ?? ""}>
              {group.title && <p>{group.title}</p>}
              {group.links.map(({ to, title, icon }) => (
                <Link
                  key={to}
                  to={to}
                  aria-current={to === current ? "page" : undefined}
                  onClick={() => setOpen(false)}
                >
                  <Icon icon={icon} />
                  <span className="truncate">{title}</span>
                </Link>
              ))}
            </div>
          ))}
      </nav>
      {children}
    </div>
  );
}
