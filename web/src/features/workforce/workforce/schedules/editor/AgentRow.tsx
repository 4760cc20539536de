import warningIcon from "icons/exclamation-triangle-fill.svg";
import { memo } from "react";
import type { AgentShifts, ScheduleWarning } from "../../../../../shared/api/generated";
import { formatDay, useServerText } from "../../../../../shared/text";
import { Button, Popover } from "../../../../../shared/ui";
import { sum } from "../../quarters";
import { minute } from "../clock";
import { formatHours } from "../format";
import { usePlanning } from "../planning";
import { paidTime } from "./describe";
import { isAboutDay, ShiftCell } from "./ShiftCell";
import type { Period } from "./shifts";
import { t } from "./texts";

interface AgentRowProps {
  row: AgentShifts;
  /** The days of the week. */
  dates: readonly string[];
  /** The day view's date and hours. */
  day?: Period & { date: string };
  /** The date of the cell that Tab leads to, and its chosen activity. */
  currentDate?: string;
  currentBlock?: number;
}

export const AgentRow = memo(({ row, dates, day, currentDate, currentBlock }: AgentRowProps) => {
  const planning = usePlanning();
  const worked = row.shifts.filter(({ date }) => dates.includes(date) && !row.daysOff.includes(date));
  const taken = row.paidDaysOff.filter((_, index) => dates.includes(row.daysOff[index] ?? ""));
  const paid = sum(worked.map((shift) => paidTime(shift, planning))) + sum(taken) * minute;
  return (
    <tr className="schedule-agent">
      <th scope="row">
        <div className="row">
          <span className="truncate">{row.name}</span>
          {row.warnings.length > 0 && <Warnings name={row.name} warnings={row.warnings} />}
          <span className="schedule-detail" title={t("paidThisWeek")}>
            {formatHours(paid)}
          </span>
        </div>
      </th>
      {(day ? [day.date] : dates).map((date) => (
        <td key={date}>
          <ShiftCell
            row={row}
            date={date}
            axis={day}
            isCurrent={date === currentDate}
            chosen={date === currentDate ? currentBlock : undefined}
          />
        </td>
      ))}
    </tr>
  );
});

function Warnings({ name, warnings }: { name: string; warnings: readonly ScheduleWarning[] }) {
  const serverText = useServerText();
  const label = t("warningsOf", { name, count: warnings.length });
  return (
    <Popover
      label={label}
      trigger={(attributes) => (
        <Button
          className="schedule-warning"
          variant="ghost"
          size="small"
          icon={warningIcon}
          aria-label={label}
          data-square
          {...attributes}
        />
      )}
    >
      {() => (
        <ul className="schedule-panel schedule-warnings">
          {warnings.map((warning) => {
            const day = formatDay(warning.date);
            return (
              <li key={warning.date + warning.rule}>
                <div className="schedule-detail">{isAboutDay(warning) ? day : t("weekFrom", { day })}</div>
                {serverText(warning.text)}
              </li>
            );
          })}
        </ul>
      )}
    </Popover>
  );
}
