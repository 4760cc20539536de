import type { ActivityCode } from "../../../../shared/api/generated";
import { type EditorProps, FlagField, KindPage, SelectField, TextField, useEditor } from "../../../../shared/editing";
import { type Column, Section } from "../../../../shared/ui";
import { ConfigurationEditor } from "./ConfigurationEditor";
import type { Draft, References } from "./documents";
import { categories } from "./fields";
import { kindOf } from "./kinds";
import { t } from "./texts";

const kind = kindOf("activity-codes");
const blank: Draft<ActivityCode> = { name: "", category: "offQueue", minutes: 60, isPaid: true, isWork: true };

const columns = (): Column<ActivityCode>[] => [
  { header: t("category"), cell: ({ category }) => t(`category.${category}`) },
  { header: t("isPaid"), cell: ({ isPaid }) => t(isPaid ? "yes" : "no"), secondary: true },
  { header: t("isWork"), cell: ({ isWork }) => t(isWork ? "yes" : "no"), secondary: true },
];

export function ActivityCodesPage() {
  return <KindPage kind={kind} needs={[]} columns={columns} blank={blank} Editor={CodeEditor} />;
}

function CodeEditor({ initial }: EditorProps<Draft<ActivityCode>, References>) {
  return (
    <ConfigurationEditor editor={useEditor(kind, initial)}>
      <Section title={t("activity")}>
        <div className="editing-row">
          <SelectField at="/category" label={t("category")} options={categories.map(({ id, name }) => [id, name])} />
          <TextField at="/minutes" type="number" label={t("usualMinutes")} />
        </div>
        <FlagField at="/isPaid" label={t("isPaid")} />
        <FlagField at="/isWork" label={t("isWork")} />
      </Section>
    </ConfigurationEditor>
  );
}
