import type { TimeOffPlan } from "../../../../shared/api/generated";
import {
  type EditorProps,
  FlagField,
  KindPage,
  nameOf,
  ReferenceField,
  ReferencesField,
  TextField,
  useEditor,
} from "../../../../shared/editing";
import { type Column, Section } from "../../../../shared/ui";
import { ConfigurationEditor } from "./ConfigurationEditor";
import { type Draft, type References, useParent } from "./documents";
import { ParentField } from "./fields";
import { kindOf } from "./kinds";
import { t } from "./texts";

const kind = kindOf("time-off-plans");
const blank: Draft<TimeOffPlan> = { name: "", codes: ["time-off"], daysAhead: 0 };

const columns = (references: References): Column<TimeOffPlan>[] => [
  { header: t("managementUnit"), cell: (plan) => nameOf(references["management-units"], plan.managementUnit) },
  { header: t("limit"), cell: ({ limit }) => nameOf(references["time-off-limits"], limit), secondary: true },
  { header: t("approval"), cell: ({ automatic }) => t(automatic ? "isAutomatic" : "isManual"), secondary: true },
];

export function TimeOffPlansPage() {
  return (
    <KindPage
      kind={kind}
      needs={["management-units", "time-off-limits", "activities"]}
      columns={columns}
      blank={blank}
      Editor={PlanEditor}
    />
  );
}

function PlanEditor({ initial, references }: EditorProps<Draft<TimeOffPlan>, References>) {
  const { "management-units": teams, "time-off-limits": limits, activities } = references;
  const editor = useEditor(kind, useParent(initial, "managementUnit", teams));
  return (
    <ConfigurationEditor
      editor={editor}
      general={<ParentField at="/managementUnit" label={t("managementUnit")} among={teams} />}
    >
      <Section title={t("approval")}>
        <ReferencesField
          at="/codes"
          label={t("codes")}
          among={activities?.filter(({ category }) => category === "timeOff")}
        />
        <div className="editing-row">
          <ReferenceField at="/limit" label={t("limit")} hint={t("limitHint")} among={limits} none={t("none")} />
          <TextField at="/daysAhead" type="number" label={t("daysAhead")} hint={t("daysAheadHint")} />
        </div>
        <FlagField at="/automatic" label={t("automatic")} />
      </Section>
    </ConfigurationEditor>
  );
}
