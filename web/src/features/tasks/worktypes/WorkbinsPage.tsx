import type { Workbin } from "../../../shared/api/generated";
import {
  EditorForm,
  EditorPage,
  type EditorProps,
  KindPage,
  nameOf,
  ReferenceField,
  SelectField,
  TextField,
  useEditor,
} from "../../../shared/editing";
import { type Column, Section } from "../../../shared/ui";
import { type References, workbins } from "./documents";
import { t } from "./texts";

const ownerKinds = (["general", "group", "agent", "supervisor"] as const).map((id) => [id, t(`owner.${id}`)] as const);
const blank: Partial<Workbin> = { owner: { kind: "general" } };

function columns({ groups, agents }: References): Column<Workbin>[] {
  const kind = ({ owner }: Workbin) => t(`owner.${owner?.kind ?? "general"}`);
  const name = ({ owner }: Workbin) => nameOf(owner?.kind === "group" ? groups : agents, owner?.id);
  return [
    { header: t("ownerKind"), cell: kind, sortBy: kind },
    { header: t("owner"), cell: name, sortBy: name, secondary: true },
  ];
}

export function WorkbinsPage() {
  return (
    <KindPage kind={workbins} needs={["agents", "groups"]} columns={columns} blank={blank} Editor={WorkbinEditor} />
  );
}

function WorkbinEditor({ initial, references }: EditorProps<Partial<Workbin>, References>) {
  const editor = useEditor(workbins, initial);
  const kind = editor.document.owner?.kind;
  return (
    <EditorPage editor={editor}>
      <div className="editing-narrow">
        <EditorForm editor={editor} general={<TextField at="/description" label={t("description")} optional />}>
          <Section title={t("access")} description={t("accessAbout")}>
            <div className="editing-row">
              <SelectField
                at="/owner/kind"
                label={t("ownerKind")}
                options={ownerKinds}
                onChange={() => editor.set("/owner/id", undefined)}
              />
              {kind === "group" && <ReferenceField at="/owner/id" label={t("group")} among={references.groups} />}
              {kind === "agent" && <ReferenceField at="/owner/id" label={t("agent")} among={references.agents} />}
              {kind === "supervisor" && <TextField at="/owner/id" label={t("supervisor")} optional />}
            </div>
          </Section>
        </EditorForm>
      </div>
    </EditorPage>
  );
}
