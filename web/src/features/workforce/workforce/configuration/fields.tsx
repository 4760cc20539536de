import { useContext } from "react";
import type { WorkforceActivity } from "../../../../shared/api/generated";
import { type BoundProps, FormContext, type Listed, SelectField, useValue } from "../../../../shared/editing";
import { clockText, formatLength, type Weekday, weekdays } from "../../../../shared/text";
import { DayPicker, Field, FieldGroup, Select } from "../../../../shared/ui";
import { t } from "./texts";

const categoryIds: WorkforceActivity["category"][] = [
  "onQueue",
  "offQueue",
  "break",
  "meal",
  "meeting",
  "training",
  "coaching",
  "timeOff",
  "unavailable",
];
export const categories: Listed[] = categoryIds.map((id) => ({ id, name: t(`category.${id}`) }));

/** Chooses the unit that a document belongs to, and takes over its division. */
export function ParentField({ among = [], ...field }: BoundProps & { among: readonly Listed[] | undefined }) {
  const { set } = useContext(FormContext);
  return (
    <SelectField
      {...field}
      options={[[undefined, t("choose")], ...among.map(({ id, name }) => [id, name] as const)]}
      onChange={(id) => id && set("/division", among.find((each) => each.id === id)?.division)}
    />
  );
}

export function WeekdaysField({ at, label = t("days") }: { at: string; label?: string }) {
  const { value = [], errorWithin, readOnly, set } = useValue<Weekday[]>(at);
  return (
    <FieldGroup label={label} error={errorWithin}>
      <DayPicker
        days={value.map((day) => weekdays.indexOf(day))}
        disabled={readOnly}
        onChange={(days) => set(weekdays.filter((_, number) => days.includes(number)))}
      />
    </FieldGroup>
  );
}

const quarterHours = (from: number, to: number) =>
  Array.from({ length: (to - from) / 15 + 1 }, (_, index) => from + 15 * index);

/** Chooses a quarter-hour of the day. An end can be 24:00. `none` names the choice to leave it open. */
export function ClockField({ isEnd, none, ...field }: BoundProps & { isEnd?: boolean; none?: string }) {
  const times = (isEnd ? quarterHours(15, 1440) : quarterHours(0, 1425)).map(clockText);
  const options = times.map((time) => [time, time] as const);
  return <SelectField {...field} options={none ? [[undefined, none], ...options] : options} />;
}

/** Chooses a number of minutes in quarter-hours. */
export function LengthField({
  at,
  from,
  to,
  none,
  ...field
}: BoundProps & { from: number; to: number; none?: string }) {
  const { value, error, readOnly, set } = useValue<number>(at);
  return (
    <Field error={error} {...field}>
      <Select
        value={value ?? ""}
        disabled={readOnly}
        onChange={({ target }) => set(target.value ? Number(target.value) : undefined)}
      >
        {none && <option value="">{none}</option>}
        {quarterHours(from, to).map((minutes) => (
          <option key={minutes} value={minutes}>
            {formatLength(minutes)}
          </option>
        ))}
      </Select>
    </Field>
  );
}
