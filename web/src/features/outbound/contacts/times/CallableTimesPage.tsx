import type { CallableTimes, CallableWindow } from "../../../../shared/api/generated";
import {
  EditorForm,
  EditorPage,
  type EditorProps,
  KindPage,
  Rows,
  TextField,
  useEditor,
  useValue,
  WordsField,
} from "../../../../shared/editing";
import { type Column, DayPicker, describeHours, Field, Input, Section, WeekHours } from "../../../../shared/ui";
import { callableTimes } from "../kinds";
import { t } from "./texts";

const weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;
const officeHours: CallableWindow = { days: weekdays.slice(0, 5), from: "09:00", to: "17:00" };

const numbersOf = (days: CallableWindow["days"]) => days.map((day) => weekdays.indexOf(day)).sort();
const toHours = ({ days, from, to }: CallableWindow) => ({ days: numbersOf(days), opens: from, closes: to });

const columns: Column<CallableTimes>[] = [
  {
    header: t("hours"),
    cell: ({ windows }) => windows.map(toHours).map(describeHours).join(", "),
    wide: true,
    secondary: true,
  },
  { header: t("holidays"), cell: ({ closedDates }) => closedDates?.length ?? 0, numeric: true },
];

export function CallableTimesPage() {
  return (
    <KindPage
      kind={callableTimes}
      needs={[]}
      columns={() => columns}
      blank={{ windows: [officeHours] }}
      Editor={TimesEditor}
    />
  );
}

function TimesEditor({ initial }: EditorProps<Partial<CallableTimes>, unknown>) {
  const editor = useEditor(callableTimes, initial);
  const valid = (editor.document.windows ?? []).filter(({ from, to }) => from < to);
  return (
    <EditorPage editor={editor}>
      <div className="editing-narrow">
        <EditorForm editor={editor}>
          <Section title={t("hours")} description={t("hoursAbout")}>
            <WeekHours hours={valid.map(toHours)} none={t("none")} />
            <div className="contacts-periods">
              <Rows at="/windows" noun={t("window")} blank={officeHours}>
                {(at) => <WindowFields at={at} />}
              </Rows>
            </div>
          </Section>
          <Section title={t("holidays")} description={t("holidaysAbout")}>
            <div className="contacts-dates">
              <Rows at="/closedDates" noun={t("date")} blank="">
                {(at) => <TextField at={at} type="date" label={t("date")} hideLabel />}
              </Rows>
            </div>
          </Section>
          <Section title={t("zones")} description={t("zonesAbout")}>
            <Rows at="/zonesByNumber" noun={t("prefix")}>
              {(at) => (
                <>
                  <TextField at={`${at}/prefix`} label={t("prefix")} hideLabel placeholder="+1208" />
                  <WordsField
                    at={`${at}/timeZones`}
                    label={t("timeZones")}
                    hideLabel
                    placeholder="America/Boise, America/Los_Angeles"
                  />
                </>
              )}
            </Rows>
          </Section>
        </EditorForm>
      </div>
    </EditorPage>
  );
}

function WindowFields({ at }: { at: string }) {
  const days = useValue<CallableWindow["days"]>(`${at}/days`);
  const to = useValue<string>(`${at}/to`);
  // A time input cannot show 24:00.
  return (
    <>
      <DayPicker
        days={numbersOf(days.value ?? [])}
        disabled={days.readOnly}
        onChange={(chosen) => days.set(weekdays.filter((_, day) => chosen.includes(day)))}
      />
      <TextField at={`${at}/from`} type="time" label={t("from")} hideLabel />
      <Field label={t("to")} error={to.error} hideLabel>
        <Input
          type="time"
          value={to.value?.replace("24:00", "00:00")}
          readOnly={to.readOnly}
          onChange={({ target }) => to.set(target.value.replace("00:00", "24:00"))}
        />
      </Field>
    </>
  );
}
