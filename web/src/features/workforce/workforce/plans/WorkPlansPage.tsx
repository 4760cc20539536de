import copyIcon from "icons/files.svg";
import type { WorkPlan, WorkPlanShift } from "../../../../shared/api/generated";
import {
  EditorForm,
  EditorPage,
  type EditorProps,
  KindPage,
  nameOf,
  newId,
  Rows,
  useEditor,
} from "../../../../shared/editing";
import { withSearch } from "../../../../shared/router";
import { weekdays } from "../../../../shared/text";
import { type Column, LinkButton, numberColumn, Section } from "../../../../shared/ui";
import { AgentsField } from "../configuration/AgentsField";
import { type Draft, type References, useParent } from "../configuration/documents";
import { ParentField } from "../configuration/fields";
import { kindOf } from "../configuration/kinds";
import { NextStep } from "../overview/NextStep";
import { ConstraintFields } from "./ConstraintFields";
import { labelErrors } from "./constraints";
import { ShiftFields } from "./ShiftFields";
import { ShiftPicture } from "./ShiftPicture";
import { t } from "./texts";
import "./plans.css";

const kind = kindOf("work-plans");
const blankShift: WorkPlanShift = {
  days: weekdays.slice(0, 5),
  earliestStart: "08:00",
  latestStart: "10:00",
  startStepMinutes: 30,
  minimumPaidMinutes: 480,
  activities: [{ code: "meal", minutes: 30, earliestMinute: 210, latestMinute: 270 }],
};
const blank: Draft<WorkPlan> = { name: "", shifts: [blankShift], paidStepMinutes: 30 };

function weeklyHours({ minimumWeeklyPaidHours: from, maximumWeeklyPaidHours: to }: WorkPlan): string {
  if (from && to) return from === to ? String(from) : t("span", { from, to });
  if (from) return t("atLeast", { hours: from });
  return to ? t("atMost", { hours: to }) : t("noLimit");
}

const columns = (references: References): Column<WorkPlan>[] => [
  { header: t("managementUnit"), cell: (plan) => nameOf(references["management-units"], plan.managementUnit) },
  { header: t("weeklyHours"), cell: weeklyHours, secondary: true },
  numberColumn(t("agents"), ({ agents }) => agents?.length ?? 0),
];

export function WorkPlansPage() {
  return (
    <KindPage
      kind={kind}
      needs={["management-units", "work-plans", "activities", "agents", "queues"]}
      columns={columns}
      blank={blank}
      Editor={PlanEditor}
    />
  );
}

function PlanEditor({ initial, references }: EditorProps<Draft<WorkPlan>, References>) {
  const { "management-units": teams, "work-plans": plans = [], activities = [], agents = [], queues } = references;
  // An agent has one plan, so a copy starts without any.
  const start = initial.etag ? initial : { ...initial, data: { ...initial.data, agents: [] } };
  const plain = useEditor(kind, useParent(start, "managementUnit", teams));
  const editor = { ...plain, errors: labelErrors(plain.errors) };
  const team = teams?.find(({ id }) => id === editor.document.managementUnit);
  const members = new Set(team?.agents);
  const copy = !editor.isNew && (
    <LinkButton icon={copyIcon} to={withSearch(`${kind.path}/${newId}`, { copy: editor.id })}>
      {t("copy")}
    </LinkButton>
  );
  return (
    <EditorPage editor={editor} actions={copy}>
      {!editor.isNew && <NextStep unit={team?.businessUnit} />}
      <div className="editing-split">
        <EditorForm
          editor={editor}
          general={<ParentField at="/managementUnit" label={t("managementUnit")} among={teams} />}
        >
          <Section title={t("shifts")} description={t("shiftsAbout")}>
            <Rows at="/shifts" noun={t("shift")} blank={blankShift} divided>
              {(at) => <ShiftFields at={at} activities={activities} />}
            </Rows>
          </Section>
          <ConstraintFields periodWeeks={team?.periodWeeks ?? 1} />
          <Section title={t("agents")}>
            <AgentsField
              hint={t("agentsHint")}
              among={agents.filter(({ id }) => members.has(id))}
              queues={queues}
              others={plans.filter(({ id }) => id !== editor.stored.id)}
            />
          </Section>
        </EditorForm>
        <aside className="editing-aside">
          <Section title={t("picture")}>
            <ShiftPicture shifts={editor.document.shifts ?? []} activities={activities} />
          </Section>
        </aside>
      </div>
    </EditorPage>
  );
}
