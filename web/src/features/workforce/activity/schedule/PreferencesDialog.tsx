import { api } from "../../../../shared/api";
import type { ShiftPreferences } from "../../../../shared/api/generated";
import { useFields } from "../../../../shared/state";
import { addDays, formatDayAs, weekdays } from "../../../../shared/text";
import { Checkbox, Field, FieldGroup, FormDialog, toast } from "../../../../shared/ui";
import { ClockSelect } from "../ClockSelect";
import { t } from "./texts";

const someMonday = "2024-01-01";

interface Props {
  initial: ShiftPreferences;
  onChange: () => void;
  onClose: () => void;
}

export function PreferencesDialog({ initial, onChange, onClose }: Props) {
  const { values, set } = useFields(initial);
  const daysOff = values.daysOff ?? [];
  const save = async () => {
    await api.put("/my-schedule/preferences", { body: values });
    toast(t("preferencesSaved"));
    onChange();
  };
  return (
    <FormDialog
      title={t("preferences")}
      description={t("preferencesHint")}
      submitLabel={t("save")}
      onSubmit={save}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <FieldGroup label={t("daysOff")} error={errors["/daysOff"]}>
            <div className="editing-pair">
              {weekdays.map((day, index) => (
                <Checkbox
                  key={day}
                  label={formatDayAs(addDays(someMonday, index), { weekday: "long" })}
                  checked={daysOff.includes(day)}
                  onChange={(isOff) =>
                    set("daysOff", isOff ? [...daysOff, day] : daysOff.filter((each) => each !== day))
                  }
                />
              ))}
            </div>
          </FieldGroup>
          <div className="editing-pair">
            {(["earliestStart", "latestEnd"] as const).map((name) => (
              <Field key={name} label={t(name)} error={errors[`/${name}`]}>
                <ClockSelect
                  none={t("anyTime")}
                  value={values[name] ?? ""}
                  onChange={({ target }) => set(name, target.value || undefined)}
                />
              </Field>
            ))}
          </div>
        </>
      )}
    </FormDialog>
  );
}
