import checkIcon from "icons/check2.svg";
import { type KeyboardEvent, type MouseEvent, type ReactNode, useEffect, useState } from "react";
import { Icon } from "./Icon";
import { KeyHint } from "./KeyHint";
import { type Side, useFloating } from "./useFloating";
import "./Menu.css";

interface TriggerAttributes {
  "aria-haspopup": "menu";
  "aria-expanded": boolean;
  onClick: (event: MouseEvent<HTMLElement>) => void;
}

interface MenuProps {
  label: string;
  /** Draws the button: `trigger={(attributes) => <Button {...attributes}>More</Button>}`. */
  trigger: (attributes: TriggerAttributes) => ReactNode;
  side?: Side;
  /** `MenuItem` and `MenuGroup` elements. */
  children: ReactNode;
}

export function Menu({ trigger, ...list }: MenuProps) {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  return (
    <>
      {trigger({
        "aria-haspopup": "menu",
        "aria-expanded": anchor !== null,
        onClick: (event) => setAnchor(anchor ? null : event.currentTarget),
      })}
      {anchor && <MenuList anchor={anchor} setAnchor={setAnchor} {...list} />}
    </>
  );
}

type MenuListProps = Omit<MenuProps, "trigger"> & { anchor: HTMLElement; setAnchor: (anchor: null) => void };

const enabledItems = '[role^="menuitem"]:not(:disabled)';

/** An open menu. Use it directly for a context menu, which has no button. */
export function MenuList({ anchor, setAnchor, label, side = "bottom", children }: MenuListProps) {
  const ref = useFloating(anchor, side, "start");
  useEffect(() => {
    ref.current?.querySelector<HTMLElement>(enabledItems)?.focus();
    const closeIfOutside = ({ target }: PointerEvent) => {
      if (target instanceof Node && !ref.current?.contains(target) && !anchor.contains(target)) setAnchor(null);
    };
    document.addEventListener("pointerdown", closeIfOutside);
    return () => document.removeEventListener("pointerdown", closeIfOutside);
  }, [ref, anchor, setAnchor]);

  const close = () => {
    anchor.focus();
    setAnchor(null);
  };
  const handleKey = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key === "Tab" || event.key === "Escape") close();
    const items = [...event.currentTarget.querySelectorAll<HTMLElement>(enabledItems)];
    const target = itemForKey(event.key, items, items.indexOf(event.target as HTMLElement));
    target?.focus();
    if (target || event.key === "Escape") event.preventDefault();
  };
  return (
    <div
      ref={ref}
      className="ui-menu ui-floating"
      role="menu"
      aria-label={label}
      tabIndex={-1}
      onKeyDown={handleKey}
      onClick={({ target }) => target instanceof Element && target.closest(enabledItems) && close()}
    >
      {children}
    </div>
  );
}

/** Arrows, Home and End move through the items; a letter jumps to the next item that starts with it. */
function itemForKey(key: string, items: HTMLElement[], current: number): HTMLElement | undefined {
  const following = [...items.slice(current + 1), ...items.slice(0, current + 1)];
  if (key === "ArrowDown") return following[0];
  if (key === "ArrowUp") return items.at(Math.max(current, 0) - 1);
  if (key === "Home") return items[0];
  if (key === "End") return items.at(-1);
  if (key.length !== 1) return undefined;
  return following.find((item) => item.textContent?.toLowerCase().startsWith(key.toLowerCase()));
}

interface MenuItemProps {
  onSelect: () => void;
  icon?: string;
  /** Shown in place of an icon, such as a `StatusDot`. */
  leading?: ReactNode;
  /** Makes the item one of several choices. */
  checked?: boolean;
  shortcut?: string;
  danger?: boolean;
  disabled?: boolean;
  children: ReactNode;
}

export function MenuItem({ onSelect, icon, leading, checked, shortcut, danger, disabled, children }: MenuItemProps) {
  const role = checked === undefined ? { role: "menuitem" } : { role: "menuitemradio", "aria-checked": checked };
  return (
    <button
      type="button"
      className="ui-menu-item"
      tabIndex={-1}
      data-danger={danger}
      disabled={disabled}
      onClick={onSelect}
      onPointerMove={(event) => event.currentTarget.focus()}
      {...role}
    >
      {icon ? <Icon icon={icon} /> : leading}
      <span className="ui-menu-label truncate">{children}</span>
      {shortcut && <KeyHint shortcut={shortcut} decorative />}
      {checked && <Icon icon={checkIcon} />}
    </button>
  );
}

/** Items that belong together, set off by a line and an optional heading. */
export function MenuGroup({ label, children }: { label?: string; children: ReactNode }) {
  return (
    <fieldset className="ui-menu-group" aria-label={label}>
      {label && (
        <div className="ui-menu-heading" aria-hidden="true">
          {label}
        </div>
      )}
      {children}
    </fieldset>
  );
}
