import type { TimeOffLimit } from "../../../../shared/api/generated";
import { type EditorProps, KindPage, Rows, TextField, useEditor } from "../../../../shared/editing";
import { type Column, numberColumn, Section } from "../../../../shared/ui";
import { ConfigurationEditor } from "./ConfigurationEditor";
import type { Draft, References } from "./documents";
import { kindOf } from "./kinds";
import { t } from "./texts";

const kind = kindOf("time-off-limits");
const blank: Draft<TimeOffLimit> = { name: "", hoursPerDay: 16 };

const columns = (): Column<TimeOffLimit>[] => [
  numberColumn(t("hoursPerDay"), ({ hoursPerDay }) => hoursPerDay),
  { ...numberColumn(t("otherDays"), ({ exceptions }: TimeOffLimit) => exceptions?.length ?? 0), secondary: true },
];

export function TimeOffLimitsPage() {
  return <KindPage kind={kind} needs={[]} columns={columns} blank={blank} Editor={LimitEditor} />;
}

function LimitEditor({ initial }: EditorProps<Draft<TimeOffLimit>, References>) {
  return (
    <ConfigurationEditor editor={useEditor(kind, initial)}>
      <Section title={t("limit")}>
        <TextField at="/hoursPerDay" type="number" label={t("hoursPerDay")} hint={t("hoursPerDayHint")} />
        <Rows at="/exceptions" title={t("otherDays")} noun={t("day")} blank={{ hours: 0 }}>
          {(at) => (
            <>
              <TextField at={`${at}/date`} type="date" label={t("date")} />
              <TextField at={`${at}/hours`} type="number" label={t("hours")} />
            </>
          )}
        </Rows>
      </Section>
    </ConfigurationEditor>
  );
}
