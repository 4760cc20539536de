import copyIcon from "icons/files.svg";
import { useSession } from "../../../shared/api";
import {
  EditorForm,
  EditorPage,
  type EditorProps,
  FlagField,
  newId,
  ReferenceField,
  Rows,
  SelectField,
  TextField,
  useEditor,
} from "../../../shared/editing";
import { Link, navigate } from "../../../shared/router";
import { IconButton, Section } from "../../../shared/ui";
import { Attributes, useAttributes } from "./Attributes";
import { Deadlines, Escalations } from "./Deadlines";
import { type Draft, type References, worktypes } from "./documents";
import { LinesField, OptionalPart, SubsetField } from "./fields";
import { PriorityRules } from "./PriorityRules";
import { Statuses } from "./Statuses";
import { Timeline } from "./Timeline";
import { t } from "./texts";
import "./worktypes.css";

const distributions = (["push", "pull"] as const).map((id) => [id, t(`distribution.${id}`)] as const);

export function WorktypeEditor({ initial, references }: EditorProps<Draft, References>) {
  const editor = useEditor(worktypes, initial);
  const copy = () => navigate(`${worktypes.path}/${newId}?copy=${editor.id}`);
  return (
    <EditorPage
      editor={editor}
      actions={!editor.isNew && <IconButton icon={copyIcon} label={t("copy")} onClick={copy} />}
    >
      <div className="worktypes-editor">
        <EditorForm editor={editor} general={<TextField at="/description" label={t("description")} optional />}>
          <Routing {...references} />
          <Statuses />
          <Attributes />
          <Deadlines {...references} />
          <Escalations {...references} />
          <PriorityRules />
          <Completion id={initial.data.id} />
        </EditorForm>
        <aside className="stack" aria-label={t("timeline")}>
          <Timeline type={editor.document} references={references} />
          {!editor.isNew && !editor.readOnly && <p className="muted">{t("effectOfEdits")}</p>}
        </aside>
      </div>
    </EditorPage>
  );
}

function Routing({ queues, workbins, skills }: References) {
  return (
    <Section title={t("routing")} description={t("routingAbout")}>
      <div className="editing-row">
        <SelectField at="/distribution" label={t("distribution")} options={distributions} />
        <TextField at="/defaults/priority" type="number" label={t("startingPriority")} placeholder="0" />
      </div>
      <div className="editing-row">
        <ReferenceField at="/defaults/queue" label={t("queue")} among={queues} none={t("none")} />
        <ReferenceField at="/defaults/workbin" label={t("workbin")} among={workbins} none={t("none")} />
      </div>
      <FlagField at="/pullIgnoresCapacity" label={t("pullIgnoresCapacity")} />
      <Rows at="/skills" noun={t("skill")} title={t("skills")}>
        {(at) => (
          <>
            <ReferenceField at={`${at}/skill`} label={t("skill")} among={skills} hideLabel />
            <TextField at={`${at}/minimumProficiency`} type="number" label={t("minimumProficiency")} hideLabel />
          </>
        )}
      </Rows>
    </Section>
  );
}

function Completion({ id }: { id?: string }) {
  const seesCalls = useSession().permissions.includes("triggers.read");
  const attributes = useAttributes();
  const sent = { at: "/completion/attributes", label: t("sentAttributes") };
  return (
    <Section title={t("completion")}>
      <OptionalPart at="/completion" label={t("callsSource")}>
        <TextField at="/completion/webhook" label={t("webhook")} hint={t("webhookHint")} />
        {attributes.length > 0 ? (
          <SubsetField {...sent} hint={t("sentHint")} options={attributes} />
        ) : (
          <LinesField {...sent} optional />
        )}
        {id && seesCalls && <Link to={`/automation/triggers?tab=runs&trigger=worktype:${id}`}>{t("showCalls")}</Link>}
      </OptionalPart>
    </Section>
  );
}
