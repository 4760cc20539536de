import plusIcon from "icons/plus-lg.svg";
import type { History } from "../../../../shared/editing";
import { navigate } from "../../../../shared/router";
import { Button, IconButton, Menu, MenuGroup, MenuItem, Select } from "../../../../shared/ui";
import { pathOf, schemas } from "../kinds";
import type { Attribute, Evaluation, HitPolicy, Side, TableDocument } from "../model";
import { arrangeColumns, maxColumns } from "../sheet/edits";
import { FindBox } from "../sheet/FindBox";
import { rowActions } from "../sheet/rowActions";
import { Sheet } from "../sheet/Sheet";
import type { RowMarks } from "../sheet/SheetRow";
import type { SheetState } from "../sheet/useSheet";
import { t } from "../texts";
import type { OpenDocument } from "../useDocument";
import { sheetColumns } from "./columns";
import type { TableProblem } from "./problems";

const policies: HitPolicy[] = [
  "first",
  "last",
  "unique",
  "any",
  "priority",
  "all",
  "outputOrder",
  "collect",
  "sum",
  "min",
  "max",
  "count",
];

interface TableSheetProps {
  open: OpenDocument<TableDocument>;
  sheet: SheetState;
  attributes: Attribute[];
  problems: TableProblem[];
  selected: TableProblem | undefined;
  result: Evaluation | undefined;
  hits: (number | undefined)[];
}

/** The sheet with its toolbar and status line, marked with problems, hits and the test's result. */
export function TableSheet({ open, sheet, attributes, problems, selected, result, hits }: TableSheetProps) {
  const { draft, summary, canEdit } = open;
  const table = draft.value;
  const columns = sheetColumns(open, attributes, problems);
  const marks = (row: number): RowMarks => ({
    problems: problems.filter(({ rows }) => rows[0] === row),
    isInvolved: selected?.rows.includes(row),
    isMatched: result?.rows.includes(row + 1),
    failedColumns: result?.trace?.rows[row]?.failedColumns,
    hits: hits[row],
  });
  const { active } = sheet.selection;
  const problem = marks(active.row).problems.find(({ column = active.column }) => column === active.column);
  return (
    <>
      <div className="rules-toolbar">
        <Select
          aria-label={t("hitPolicy")}
          title={t("hitPolicyHint")}
          value={table.hitPolicy}
          disabled={!canEdit}
          onChange={({ target }) => draft.change({ ...table, hitPolicy: target.value as HitPolicy })}
        >
          {policies.map((policy) => (
            <option key={policy} value={policy}>
              {t(`policy.${policy}`)}
            </option>
          ))}
        </Select>
        {canEdit && <AddColumn side="inputs" draft={draft} attributes={attributes} />}
        {canEdit && <AddColumn side="outputs" draft={draft} attributes={attributes} />}
        <span className="rules-row-actions">
          {rowActions(sheet).map(({ run, ...button }) => (
            <IconButton
              key={button.icon}
              size="small"
              {...button}
              onClick={() => {
                run();
                sheet.focus();
              }}
            />
          ))}
        </span>
        <FindBox sheet={sheet} />
      </div>
      <Sheet sheet={sheet} columns={columns} marks={marks} showsHits={!!summary.publishedVersion} />
      <div className="rules-status">
        <span role="status" data-tone={problem ? (problem.severity === "error" ? "danger" : "warning") : "neutral"}>
          {problem?.message ?? columns[active.column]?.hint}
        </span>
        <span className="muted">{t("rowCount", { count: table.rows.length })}</span>
      </div>
    </>
  );
}

function AddColumn({
  side,
  draft,
  attributes,
}: {
  side: Side;
  draft: History<TableDocument>;
  attributes: Attribute[];
}) {
  const table = draft.value;
  const label = t(`${side}.add`);
  // A condition may repeat an attribute, for a lower and an upper bound.
  const offered = attributes.filter(
    ({ name, sensitive }) =>
      side === "inputs" || !(sensitive || table.outputs.some(({ attribute }) => attribute === name)),
  );
  const add = (name: string) => draft.change(arrangeColumns(table, side, (items, added) => [...items, added], name));
  return (
    <Menu
      label={label}
      trigger={(trigger) => (
        <Button
          variant="ghost"
          size="small"
          icon={plusIcon}
          aria-label={label}
          disabled={table[side].length >= maxColumns}
          {...trigger}
        >
          {t(`${side}.one`)}
        </Button>
      )}
    >
      {offered.map(({ name }) => (
        <MenuItem key={name} onSelect={() => add(name)}>
          {name}
        </MenuItem>
      ))}
      <MenuGroup>
        <MenuItem icon={schemas.icon} onSelect={() => navigate(pathOf(schemas, table.schema))}>
          {t("openSchema")}
        </MenuItem>
      </MenuGroup>
    </Menu>
  );
}
