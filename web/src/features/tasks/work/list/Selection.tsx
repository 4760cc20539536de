import clearIcon from "icons/x-lg.svg";
import { type MouseEvent, useRef } from "react";
import { useAction } from "../../../../shared/api";
import type { WorkItem } from "../../../../shared/api/generated";
import { Button, Checkbox, type Column, IconButton, toast, toastError } from "../../../../shared/ui";
import { ActionMenu } from "../actions/ActionMenu";
import { type ActionName, actions } from "../actions/actions";
import { useActions } from "../actions/useActions";
import { t } from "../texts";
import { readItems, useParameters } from "./parameters";

type Items = readonly WorkItem[];

const selectionLimit = 1000;

interface SelectionProps {
  /** The rows on the screen. */
  page: Items;
  selected: Items;
  onSelect: (items: Items) => void;
}

/** Returns the column of checkboxes. With Shift, a checkbox also changes the rows since the one used before. */
export function useSelectionColumn({ page, selected, onSelect }: SelectionProps, disabled: boolean): Column<WorkItem> {
  const anchor = useRef<string>();
  const isExtending = useRef(false);
  const ids = new Set(selected.map(({ id }) => id));
  const set = (items: Items, isOn: boolean) => {
    const others = without(selected, items);
    onSelect(isOn ? [...others, ...items].slice(0, selectionLimit) : others);
  };
  const setRow = (item: WorkItem, isOn: boolean) => {
    const ends = [page.indexOf(item), page.findIndex(({ id }) => id === anchor.current)];
    const isRange = isExtending.current && selected.length > 0 && !ends.includes(-1);
    set(isRange ? page.slice(Math.min(...ends), Math.max(...ends) + 1) : [item], isOn);
    anchor.current = item.id;
  };
  const noteShift = ({ shiftKey }: MouseEvent) => {
    isExtending.current = shiftKey;
  };
  const checkbox = (label: string, items: Items, onChange: (isOn: boolean) => void) => (
    <div onClickCapture={noteShift}>
      <Checkbox
        hideLabel
        label={label}
        checked={items.every(({ id }) => ids.has(id))}
        disabled={disabled}
        onChange={onChange}
      />
    </div>
  );
  return {
    header: t("selectPage"),
    headerCell: checkbox(t("selectPage"), page, (isOn) => set(page, isOn)),
    cell: (item) => checkbox(t("select", { name: item.name }), [item], (isOn) => setRow(item, isOn)),
  };
}

function without(items: Items, others: Items): Items {
  return items.filter(({ id }) => !others.some((other) => other.id === id));
}

interface SelectionBarProps extends SelectionProps {
  /** Whether the list has other pages. */
  hasMore: boolean;
  onChange: () => void;
}

/** The actions for the selected items. Items that an action could not change stay selected. */
export function SelectionBar({ page, selected, hasMore, onSelect, onChange }: SelectionBarProps) {
  const { query } = useParameters();
  const { commands, dialogs } = useActions(Object.keys(actions) as ActionName[], selected, (refused) => {
    onSelect(refused);
    onChange();
  });
  const selectAll = useAction(() =>
    readItems(query, selectionLimit).then(({ items, isComplete }) => {
      onSelect(items);
      if (!isComplete) toast(t("selectionCut", { count: items.length }), "warning");
    }, toastError),
  );
  const unseen = without(selected, page).length;
  return (
    <>
      {selected.length > 0 && (
        <div className="tasks-selection row">
          <strong role="status">{t("selected", { count: selected.length })}</strong>
          {unseen > 0 && <span>{t("notOnPage", { count: unseen })}</span>}
          <ActionMenu commands={commands} />
          {hasMore && (
            <Button variant="ghost" busy={selectAll.busy} onClick={() => selectAll.run()}>
              {t("selectAll")}
            </Button>
          )}
          <IconButton icon={clearIcon} label={t("clearSelection")} onClick={() => onSelect([])} />
        </div>
      )}
      {dialogs}
    </>
  );
}
