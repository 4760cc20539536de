import matchIcon from "icons/check-circle-fill.svg";
import chevronIcon from "icons/chevron-down.svg";
import errorIcon from "icons/exclamation-circle-fill.svg";
import warningIcon from "icons/exclamation-triangle-fill.svg";
import plusIcon from "icons/plus-lg.svg";
import type { ReactNode } from "react";
import { formatNumber } from "../../../../shared/text";
import { Icon } from "../../../../shared/ui";
import type { TableProblem } from "../table/problems";
import type { SheetColumn } from "./column";
import { cellsOf } from "./edits";
import { type Cell, contains } from "./selection";
import { t } from "./texts";
import type { SheetState } from "./useSheet";
import { rowHeight } from "./useVisibleRows";

export interface RowMarks {
  problems: readonly TableProblem[];
  /** Whether the row decided the test's result. */
  isMatched?: boolean;
  /** Whether the row is part of the selected problem. */
  isInvolved?: boolean;
  /** The conditions that the test's inputs do not meet. */
  failedColumns?: readonly number[];
  hits?: number;
}

interface SheetRowProps {
  row: number;
  sheet: SheetState;
  columns: SheetColumn[];
  marks: RowMarks;
  showsHits: boolean;
  cellId: (cell: Cell) => string;
  edit: () => void;
  editor?: { cell: Cell; element: ReactNode };
}

export function SheetRow({ row, sheet, columns, marks, showsHits, cellId, edit, editor }: SheetRowProps) {
  const stored = sheet.table.rows[row];
  const texts = stored ? cellsOf(stored) : [];
  const cells = [...columns.entries()].map(([column, { side, placeholder, choices }]) => {
    const isHere = (cell: Cell | undefined) => cell?.row === row && cell.column === column;
    const isActive = isHere(sheet.selection.active);
    const error = marks.problems.find((problem) => problem.column === column)?.message;
    const state = {
      role: "gridcell",
      "aria-selected": contains(sheet.bounds, { row, column }),
      "aria-invalid": error ? true : undefined,
    };
    return (
      <td
        key={column}
        id={cellId({ row, column })}
        title={error ?? texts[column]}
        data-column={column}
        data-side={side}
        data-active={isActive || undefined}
        data-failed={marks.failedColumns?.includes(column) || undefined}
        {...state}
      >
        <span className="truncate" data-placeholder={stored ? placeholder : column === 0 ? t("newRowHint") : undefined}>
          {texts[column]}
        </span>
        {error && <Icon icon={errorIcon} size={12} />}
        {isActive && sheet.canEdit && !editor && !!choices?.length && (
          <button type="button" tabIndex={-1} aria-label={t("choices")} onClick={() => edit()}>
            <Icon icon={chevronIcon} size={10} />
          </button>
        )}
        {isHere(editor?.cell) && editor?.element}
      </td>
    );
  });
  return (
    <tr
      aria-rowindex={row + 2}
      data-row={row}
      data-highlight={marks.isMatched ? "match" : marks.isInvolved ? "problem" : undefined}
      style={{ top: row * rowHeight }}
    >
      <th scope="row" data-column={-1} title={marks.problems[0]?.message}>
        <RowState {...marks} />
        {stored ? (
          row + 1
        ) : (
          <>
            <Icon icon={plusIcon} size={12} />
            <span className="visually-hidden">{t("newRow")}</span>
          </>
        )}
      </th>
      {cells}
      {showsHits && <td className="rules-hits">{marks.hits !== undefined && formatNumber(marks.hits)}</td>}
    </tr>
  );
}

const states = {
  matched: { tone: "success", icon: matchIcon },
  error: { tone: "danger", icon: errorIcon },
  warning: { tone: "warning", icon: warningIcon },
};

function RowState({ isMatched, problems }: RowMarks) {
  const state = isMatched ? "matched" : problems[0]?.severity;
  if (!state) return null;
  return (
    <span className="rules-mark" role="img" aria-label={t(state)} data-tone={states[state].tone}>
      <Icon icon={states[state].icon} size={12} />
    </span>
  );
}
