import type { ForecastChange } from "../../../../shared/api/generated";
import type { Listed } from "../../../../shared/editing";
import { useFields } from "../../../../shared/state";
import { Field, FormDialog, Input, rejectFields } from "../../../../shared/ui";
import { Chooser } from "../filters";
import { quarterMs } from "../quarters";
import type { Slots } from "./periods";
import { t } from "./texts";

const metrics = (["offered", "handleSeconds"] as const).map((id) => ({ id, name: t(`metric.${id}`) }));
const operations = (["percent", "add", "set"] as const).map((id) => ({ id, name: t(`operation.${id}`) }));
const mostValue = 100_000;

interface ChangeDialogProps {
  slots: Slots;
  clock: readonly string[];
  startsAt: string;
  groups: readonly Listed[];
  /** Absent for all groups. */
  group: string | undefined;
  onAdd: (changes: ForecastChange[]) => Promise<void>;
  onClose: () => void;
}

export function ChangeDialog({ slots, clock, startsAt, groups, group = "", onAdd, onClose }: ChangeDialogProps) {
  const { values, set, bind } = useFields({
    group,
    from: clock[slots.from] ?? "",
    to: clock[slots.to] ?? "",
    metric: "offered",
    operation: "percent",
    value: "",
    note: "",
  });
  const submit = () => {
    // The clock shows one hour twice when summer time ends, so an unedited time retains its slot.
    const slotOf = (end: keyof Slots) => (values[end] === clock[slots[end]] ? slots[end] : clock.indexOf(values[end]));
    const [from, to, value] = [slotOf("from"), slotOf("to"), Number(values.value || Number.NaN)];
    rejectFields({
      "/from": from < 0 && t("outside"),
      "/to": to < 0 ? t("outside") : to <= from && t("reversed"),
      "/value": !(Math.abs(value) <= mostValue) && t("needsNumber", { most: mostValue }),
    });
    const timeOf = (slot: number) => new Date(Date.parse(startsAt) + slot * quarterMs).toISOString();
    const change = {
      from: timeOf(from),
      to: timeOf(to),
      metric: values.metric as ForecastChange["metric"],
      operation: values.operation as ForecastChange["operation"],
      value,
      note: values.note.trim() || undefined,
    };
    return onAdd(
      groups.filter(({ id }) => !values.group || id === values.group).map(({ id }) => ({ ...change, group: id })),
    );
  };
  const choice = (name: "group" | "metric" | "operation", items: readonly Listed[]) => (
    <Field label={t(name)}>
      <Chooser
        label={t(name)}
        all={name === "group" ? t("eachGroup") : undefined}
        items={items}
        value={values[name]}
        onChange={(id) => set(name, id)}
      />
    </Field>
  );
  return (
    <FormDialog title={t("changeTitle")} submitLabel={t("apply")} onSubmit={submit} onClose={onClose}>
      {(errors) => (
        <>
          <div className="editing-row">
            <Field
              label={t("value")}
              hint={values.operation === "set" ? undefined : t("valueHint")}
              error={errors["/value"]}
            >
              <Input type="number" step="any" {...bind("value")} />
            </Field>
            {choice("operation", operations)}
          </div>
          <div className="editing-row">
            {choice("metric", metrics)}
            {choice("group", groups)}
          </div>
          <div className="workforce-change-period editing-row">
            {(["from", "to"] as const).map((end) => (
              <Field key={end} label={t(end)} error={errors[`/${end}`]}>
                <Input type="datetime-local" step={900} min={clock[0]} max={clock.at(-1)} {...bind(end)} />
              </Field>
            ))}
          </div>
          <Field label={t("note")} optional>
            <Input maxLength={200} {...bind("note")} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}
