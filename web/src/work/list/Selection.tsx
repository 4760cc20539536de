import clearIcon from "icons/x-lg.svg";
import { useAction } from "../../api";
import type { WorkItem } from "../../api/generated";
import { Button, Checkbox, type Column, IconButton, toast, toastError } from "../../ui";
import { ActionMenu } from "../actions/ActionMenu";
import { type ActionName, actions } from "../actions/actions";
import { useActions } from "../actions/useActions";
import { t } from "../texts";
import { readItems, useParameters } from "./parameters";

type Items = readonly WorkItem[];

const selectionLimit = 1000;

export function selectionColumn(page: Items, selected: Items, onSelect: (items: Items) => void): Column<WorkItem> {
  const ids = new Set(selected.map(({ id }) => id));
  const checkbox = (label: string, items: Items) => (
    <Checkbox
      hideLabel
      label={label}
      checked={items.every(({ id }) => ids.has(id))}
      onChange={(isOn) => {
        const others = selected.filter(({ id }) => !items.some((item) => item.id === id));
        onSelect(isOn ? [...others, ...items].slice(0, selectionLimit) : others);
      }}
    />
  );
  return {
    header: t("selectPage"),
    headerCell: checkbox(t("selectPage"), page),
    cell: (item) => checkbox(t("select", { name: item.name }), [item]),
  };
}

interface SelectionBarProps {
  selected: Items;
  /** Whether the list has other pages. */
  hasMore: boolean;
  onSelect: (items: Items) => void;
  onChange: () => void;
}

/** The actions for the selected items. Items that an action could not change stay selected. */
export function SelectionBar({ selected, hasMore, onSelect, onChange }: SelectionBarProps) {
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
  return (
    <>
      {selected.length > 0 && (
        <div className="tasks-selection row">
          <strong role="status">{t("selected", { count: selected.length })}</strong>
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
