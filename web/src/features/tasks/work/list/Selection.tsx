import clearIcon from "icons/x-lg.svg";
import { useAction } from "../../../../shared/api";
import type { WorkItem } from "../../../../shared/api/generated";
import {
  Button,
  type Column,
  IconButton,
  type Selection,
  toast,
  toastError,
  useSelectionColumn,
  withoutRows,
} from "../../../../shared/ui";
import { ActionMenu } from "../actions/ActionMenu";
import { type ActionName, actions } from "../actions/actions";
import { useActions } from "../actions/useActions";
import { t } from "../texts";
import { readItems, useParameters } from "./parameters";

const selectionLimit = 1000;

export function useItemCheckboxes(selection: Selection<WorkItem>, disabled: boolean): Column<WorkItem> {
  return useSelectionColumn(selection, { nameOf: ({ name }) => name, limit: selectionLimit, disabled });
}

interface SelectionBarProps extends Selection<WorkItem> {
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
  const unseen = withoutRows(selected, page).length;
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
