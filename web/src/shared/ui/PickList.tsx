import searchIcon from "icons/search.svg";
import { type KeyboardEvent, type ReactNode, useEffect, useId, useState } from "react";
import { Icon } from "./Icon";
import { t } from "./texts";
import "./PickList.css";

export interface PickItem {
  id: string;
  label: string;
  /** A heading. Give the items of one group one after the other. */
  group?: string;
  description?: string;
  leading?: ReactNode;
  trailing?: ReactNode;
}

interface PickListProps<Item> {
  /** The accessible name and the placeholder of the search box. */
  label: string;
  query: string;
  onQueryChange: (query: string) => void;
  /** The items that match `query`. */
  items: readonly Item[];
  onPick: (item: Item) => void;
  /** Shown when there are no items: a text, a `Skeleton` or an `ErrorState`. */
  empty?: ReactNode;
}

/** A search box above a list. The arrow keys and Enter pick an item while the focus stays in the box. */
export function PickList<Item extends PickItem>(props: PickListProps<Item>) {
  const { label, query, onQueryChange, items, onPick, empty = t("noMatches") } = props;
  const listId = useId();
  const [chosenId, setChosenId] = useState<string>();
  const active = items.find((item) => item.id === chosenId) ?? items[0];
  const activeId = active && listId + items.indexOf(active);
  useEffect(() => {
    if (activeId) document.getElementById(activeId)?.scrollIntoView({ block: "nearest" });
  }, [activeId]);

  const handleKey = (event: KeyboardEvent) => {
    if (!active) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) setChosenId(items.at((items.indexOf(active) + step) % items.length)?.id);
    else if (event.key === "Enter") onPick(active);
    else return;
    event.preventDefault();
  };
  return (
    <div className="ui-picklist">
      <div className="ui-picklist-search">
        <Icon icon={searchIcon} />
        <input
          role="combobox"
          aria-label={label}
          aria-expanded={items.length > 0}
          aria-controls={listId}
          aria-activedescendant={activeId}
          aria-autocomplete="list"
          autoComplete="off"
          maxLength={200}
          placeholder={label}
          value={query}
          onKeyDown={handleKey}
          onChange={(event) => {
            setChosenId(undefined);
            onQueryChange(event.target.value);
          }}
        />
      </div>
      <div id={listId} className="ui-picklist-items" role="listbox" aria-label={label} hidden={items.length === 0}>
        {items.map((item, index) => (
          <div
            key={item.id}
            role="presentation"
            data-heading={item.group !== items[index - 1]?.group ? item.group : undefined}
          >
            <button
              type="button"
              id={listId + index}
              role="option"
              aria-selected={item === active}
              tabIndex={-1}
              onPointerMove={() => setChosenId(item.id)}
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => onPick(item)}
            >
              {item.leading}
              <span className="ui-picklist-text">
                <span className="truncate">{item.label}</span>
                {item.description && <small className="truncate">{item.description}</small>}
              </span>
              {item.trailing}
            </button>
          </div>
        ))}
      </div>
      {items.length === 0 && (
        <div className="ui-picklist-empty" role="status">
          {empty}
        </div>
      )}
    </div>
  );
}
