import addIcon from "icons/plus-lg.svg";
import deleteIcon from "icons/trash.svg";
import { useState } from "react";
import { ApiError, api } from "../../../../../shared/api";
import type { Shift, WorkSchedule } from "../../../../../shared/api/generated";
import { useFields } from "../../../../../shared/state";
import { daysFrom, formatDay } from "../../../../../shared/text";
import {
  Button,
  Field,
  FieldGroup,
  FormDialog,
  IconButton,
  Input,
  rejectFields,
  Select,
} from "../../../../../shared/ui";
import { Options } from "../../Options";
import { clockAt, hour, minute, nextTimeAt, timeAt, timesAt } from "../clock";
import { pathOf, usePlanning } from "../planning";
import { type Cell, type Edit, type Layout, layoutOf, onQueue, overlaps, replacing, shiftOf } from "./shifts";
import { t } from "./texts";
import { refusalOf } from "./useEdits";

interface ShiftDialogProps {
  schedule: WorkSchedule;
  cell: Cell;
  shift?: Shift;
  /** The start of a new shift. */
  time?: number;
  onSave: (edit: Edit) => Promise<unknown>;
  onDelete: () => void;
  onClose: () => void;
}

interface ActivityRow {
  key: number;
  code: string;
  clock: string;
  minutes: string;
}

const isOnStep = (milliseconds: number) => milliseconds % (5 * minute) === 0;

/** Adds or changes a shift with typed times. Another agent or day moves it there, or swaps it with the shift there. */
export function ShiftDialog({ schedule, cell, shift, time, onSave, onDelete, onClose }: ShiftDialogProps) {
  const { zone, overview } = usePlanning();
  const begin = time ?? timeAt(cell.date, "09:00", zone);
  const initial: Layout = shift ? layoutOf(shift) : { start: begin, end: begin + 8 * hour, blocks: [] };
  const { values, set, bind } = useFields({
    agent: cell.agent,
    date: cell.date,
    start: clockAt(initial.start, zone),
    end: clockAt(initial.end, zone),
  });
  const [rows, setRows] = useState<ActivityRow[]>(() =>
    initial.blocks.map(({ code, start, end }, key) => ({
      key,
      code,
      clock: clockAt(start, zone),
      minutes: String((end - start) / minute),
    })),
  );

  /** An hour that the clocks repeat is read as its first pass, unless the time is the one that the shift had. */
  const read = (): Layout => {
    const starts = timesAt(values.date, values.start, zone);
    const start = starts.find((each) => each === initial.start) ?? starts[0] ?? Number.NaN;
    const problem = (value: number, clock: string) =>
      Number.isNaN(value) ? t(clock ? "skippedTime" : "noTime") : !isOnStep(value) && t("notOnStep");
    rejectFields({ "/start": problem(start, values.start) });
    const resolve = (clock: string, earliest: number, known?: number) =>
      start === initial.start && known && clockAt(known, zone) === clock
        ? known
        : (nextTimeAt(clock, earliest, zone) ?? Number.NaN);
    const end = resolve(values.end, start + minute, initial.end);
    rejectFields({ "/end": problem(end, values.end) });
    const blocks = rows.map(({ key, code, clock, minutes }) => {
      const from = resolve(clock, start, initial.blocks[key]?.start);
      return { code, start: from, end: from + Number(minutes) * minute };
    });
    const problems = blocks.map((block, index) => [
      `/blocks/${index}`,
      problem(block.start, rows[index]?.clock ?? "") ||
        (!(block.end > block.start && isOnStep(block.end)) && t("badLength")) ||
        (block.end > end && t("outsideShift")) ||
        (blocks.slice(0, index).some((other) => overlaps(other, block)) && t("overlapsActivity")),
    ]);
    rejectFields(Object.fromEntries(problems));
    return { start, end, blocks };
  };
  const submit = async () => {
    const changed = shiftOf(values, read());
    // The other agent can be on another page of the list.
    const query = { agent: values.agent, from: values.date, days: 1 };
    const displaced = (await api.get("/work-schedules/{id}/shifts", { ...pathOf(schedule), query })).items[0]
      ?.shifts[0];
    rejectFields({ "/agent": !shift && displaced && t("hasShift") });
    try {
      await onSave(shift ? replacing(shift, changed, displaced, zone) : { before: [], after: [changed] });
    } catch (error) {
      throw new ApiError(422, { detail: refusalOf(error) });
    }
  };
  const addRow = () => {
    const key = Math.max(initial.blocks.length - 1, ...rows.map((row) => row.key)) + 1;
    setRows([...rows, { key, code: "break", clock: values.start, minutes: "15" }]);
  };

  return (
    <FormDialog
      title={t(shift ? "editShift" : "addShift")}
      description={t("timesIn", { zone })}
      submitLabel={t(shift ? "save" : "add")}
      onSubmit={submit}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <div className="editing-pair">
            <Field label={t("agent")} error={errors["/agent"]}>
              <Select value={values.agent} onChange={({ target }) => set("agent", target.value)}>
                {!overview.agents.some(({ id }) => id === cell.agent) && <option>{cell.agent}</option>}
                <Options options={overview.agents} />
              </Select>
            </Field>
            <Field label={t("day")}>
              <Select value={values.date} onChange={({ target }) => set("date", target.value)}>
                {daysFrom(schedule.start, 7 * schedule.weeks).map((date) => (
                  <option key={date} value={date}>
                    {formatDay(date)}
                  </option>
                ))}
              </Select>
            </Field>
          </div>
          {shift && (values.agent !== cell.agent || values.date !== cell.date) && <p className="muted">{t("swaps")}</p>}
          <div className="editing-pair">
            <Field label={t("start")} error={errors["/start"]}>
              <Input type="time" step={300} data-autofocus {...bind("start")} />
            </Field>
            <Field label={t("end")} error={errors["/end"]} hint={values.end <= values.start ? t("nextDay") : undefined}>
              <Input type="time" step={300} {...bind("end")} />
            </Field>
          </div>
          <FieldGroup label={t("activities")} hint={t("activitiesHint")}>
            {rows.map((row, index) => (
              <ActivityFields
                key={row.key}
                row={row}
                number={index + 1}
                error={errors[`/blocks/${index}`]}
                onChange={(next) => setRows(rows.flatMap((each) => (each === row ? (next ?? []) : each)))}
              />
            ))}
          </FieldGroup>
          <div className="schedule-dialog-actions row">
            <Button size="small" icon={addIcon} onClick={addRow}>
              {t("addActivity")}
            </Button>
            {shift && (
              <Button size="small" variant="ghost" icon={deleteIcon} onClick={onDelete}>
                {t("deleteShift")}
              </Button>
            )}
          </div>
        </>
      )}
    </FormDialog>
  );
}

interface ActivityFieldsProps {
  row: ActivityRow;
  number: number;
  error?: string;
  /** Receives nothing for a deletion. */
  onChange: (row?: ActivityRow) => void;
}

function ActivityFields({ row, number, error, onChange }: ActivityFieldsProps) {
  const { overview, activities } = usePlanning();
  const choose = (code: string) => onChange({ ...row, code, minutes: String(activities.get(code)?.minutes) });
  return (
    <fieldset className="schedule-activity" aria-label={t("activityNumber", { number })}>
      <Field label={t("activity")} hideLabel>
        <Select value={row.code} onChange={({ target }) => choose(target.value)}>
          <Options options={overview.activities.filter(({ id }) => id !== onQueue)} />
        </Select>
      </Field>
      <Field label={t("from")} hideLabel error={error}>
        <Input
          type="time"
          step={300}
          value={row.clock}
          onChange={({ target }) => onChange({ ...row, clock: target.value })}
        />
      </Field>
      <div className="row">
        <Input
          type="number"
          aria-label={t("minutes")}
          min={5}
          step={5}
          value={row.minutes}
          onChange={({ target }) => onChange({ ...row, minutes: target.value })}
        />
        <span className="muted">{t("minutesUnit")}</span>
        <IconButton icon={deleteIcon} label={t("deleteActivity")} onClick={() => onChange()} />
      </div>
    </fieldset>
  );
}
