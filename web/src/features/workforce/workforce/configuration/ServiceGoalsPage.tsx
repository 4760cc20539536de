import type { ServiceGoal } from "../../../../shared/api/generated";
import { type EditorProps, KindPage, TextField, useEditor } from "../../../../shared/editing";
import { type Column, Section } from "../../../../shared/ui";
import { ConfigurationEditor } from "./ConfigurationEditor";
import type { Draft, References } from "./documents";
import { kindOf } from "./kinds";
import { t } from "./texts";

const kind = kindOf("service-goals");
const blank: Draft<ServiceGoal> = { name: "", answeredPercent: 80, withinSeconds: 20 };

const columns = (): Column<ServiceGoal>[] => [
  {
    header: t("goal"),
    cell: (goal) => t("goalSummary", { percent: goal.answeredPercent ?? 0, seconds: goal.withinSeconds ?? 0 }),
  },
];

export function ServiceGoalsPage() {
  return <KindPage kind={kind} needs={[]} columns={columns} blank={blank} Editor={GoalEditor} />;
}

function GoalEditor({ initial }: EditorProps<Draft<ServiceGoal>, References>) {
  return (
    <ConfigurationEditor editor={useEditor(kind, initial)}>
      <Section title={t("goal")} description={t("goalAbout")}>
        <div className="editing-row">
          <TextField at="/answeredPercent" type="number" label={t("answeredPercent")} />
          <TextField at="/withinSeconds" type="number" label={t("withinSeconds")} hint={t("withinHint")} />
        </div>
        <div className="editing-row">
          <TextField at="/averageSpeedSeconds" type="number" label={t("averageSpeed")} optional />
          <TextField at="/abandonPercent" type="number" label={t("abandonPercent")} hint={t("abandonHint")} optional />
        </div>
      </Section>
    </ConfigurationEditor>
  );
}
