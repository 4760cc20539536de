import belowIcon from "icons/arrow-bar-down.svg";
import aboveIcon from "icons/arrow-bar-up.svg";
import downIcon from "icons/arrow-down.svg";
import upIcon from "icons/arrow-up.svg";
import duplicateIcon from "icons/files.svg";
import fillIcon from "icons/paint-bucket.svg";
import deleteIcon from "icons/trash3.svg";
import { t } from "./texts";
import type { SheetState } from "./useSheet";

export interface RowAction {
  label: string;
  icon: string;
  shortcut?: string;
  disabled: boolean;
  run: () => void;
}

/** The actions on the selected rows, for the toolbar, the context menu and the keyboard. */
export function rowActions(sheet: SheetState): RowAction[] {
  if (!sheet.canEdit) return [];
  const count = sheet.selectedRows.length;
  const disabled = count === 0;
  const { top, bottom } = sheet.bounds;
  return [
    {
      label: t("insertAbove"),
      icon: aboveIcon,
      shortcut: "mod+shift+enter",
      disabled,
      run: () => sheet.insertRow(false),
    },
    { label: t("insertBelow"), icon: belowIcon, shortcut: "mod+enter", disabled, run: () => sheet.insertRow(true) },
    { label: t("duplicate", { count }), icon: duplicateIcon, disabled, run: sheet.duplicateRows },
    {
      label: t("moveUp"),
      icon: upIcon,
      shortcut: "alt+arrowup",
      disabled: disabled || top === 0,
      run: () => sheet.moveRows(-1),
    },
    {
      label: t("moveDown"),
      icon: downIcon,
      shortcut: "alt+arrowdown",
      disabled: bottom >= sheet.table.rows.length - 1,
      run: () => sheet.moveRows(1),
    },
    { label: t("fillDown"), icon: fillIcon, shortcut: "mod+d", disabled: bottom === 0, run: sheet.fillDown },
    { label: t("delete", { count }), icon: deleteIcon, shortcut: "mod+backspace", disabled, run: sheet.deleteRows },
  ];
}
