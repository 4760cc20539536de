import type { CampaignRule, CampaignRuleSet } from "../../../../shared/api/generated";
import {
  EditorForm,
  EditorPage,
  type EditorProps,
  KindPage,
  type Listed,
  ReferenceField,
  Rows,
  SelectField,
  TextField,
  useEditor,
  useValue,
} from "../../../../shared/editing";
import { type Column, Section } from "../../../../shared/ui";
import { ruleSets } from "../kinds";
import { t } from "./texts";

type References = { "contact-lists"?: Listed[] };

const afterwards = ["retry", "finish", "doNotContact", "uncallable", "addToList"] as const;
const moments = {
  beforeAttempt: { actions: ["skip", "preview"], example: "balance < 20" },
  afterAttempt: { actions: afterwards, example: 'attempt.result == "busy" && attempt.count < 3' },
  afterWrapUp: { actions: afterwards, example: 'attempt.wrapUpCode == "not-interested"' },
} as const;
const momentOptions = (Object.keys(moments) as CampaignRule["when"][]).map((id) => [id, t(`when.${id}`)] as const);
const blankRule: CampaignRule = { name: "", when: "beforeAttempt", condition: "", action: "skip" };

const columns: Column<CampaignRuleSet>[] = [
  { header: t("rules"), cell: ({ rules }) => rules.map(({ name }) => name).join(", "), wide: true, secondary: true },
];

export function RuleSetsPage() {
  return (
    <KindPage
      kind={ruleSets}
      needs={["contact-lists"]}
      columns={() => columns}
      blank={{ rules: [blankRule] }}
      Editor={RuleSetEditor}
    />
  );
}

function RuleSetEditor({ initial, references }: EditorProps<Partial<CampaignRuleSet>, References>) {
  const editor = useEditor(ruleSets, initial);
  return (
    <EditorPage editor={editor}>
      <div className="editing-narrow">
        <EditorForm editor={editor}>
          <Section title={t("rules")} description={t("rulesAbout")}>
            <Rows at="/rules" noun={t("rule")} ordered divided blank={blankRule}>
              {(at) => <RuleFields at={at} lists={references["contact-lists"]} />}
            </Rows>
          </Section>
          <Section title={t("conditions")} description={t("conditionsAbout")}>
            <dl className="contacts-values">
              {(["count", "result", "wrapUpCode"] as const).map((name) => (
                <div key={name}>
                  <dt>
                    <code>attempt.{name}</code>
                  </dt>
                  <dd className="muted">{t(`value.${name}`)}</dd>
                </div>
              ))}
            </dl>
          </Section>
        </EditorForm>
      </div>
    </EditorPage>
  );
}

function RuleFields({ at, lists }: { at: string; lists: Listed[] | undefined }) {
  const { value: rule = blankRule, set } = useValue<CampaignRule>(at);
  const { actions, example } = moments[rule.when];
  const changeMoment = (chosen: string) => {
    const when = chosen as CampaignRule["when"];
    const allowed = moments[when].actions;
    if (allowed !== actions) set({ ...rule, when, action: allowed[0], list: undefined });
  };
  return (
    <>
      <TextField at={`${at}/name`} label={t("name")} />
      <SelectField at={`${at}/when`} label={t("when")} options={momentOptions} onChange={changeMoment} />
      <TextField at={`${at}/condition`} label={t("condition")} placeholder={example} code multiline />
      <SelectField
        at={`${at}/action`}
        label={t("action")}
        options={actions.map((id) => [id, t(`action.${id}`)])}
        onChange={(action) => set({ ...rule, action: action as CampaignRule["action"], list: undefined })}
      />
      {rule.action === "retry" && (
        <TextField at={`${at}/minutes`} type="number" label={t("minutes")} placeholder="60" />
      )}
      {rule.action === "addToList" && <ReferenceField at={`${at}/list`} label={t("list")} among={lists} />}
    </>
  );
}
