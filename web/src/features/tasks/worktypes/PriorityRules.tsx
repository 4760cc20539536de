import { ReferenceField, Rows, TextField, useValue } from "../../../shared/editing";
import { Section } from "../../../shared/ui";
import { useAttributes } from "./Attributes";
import { DurationField, EitherField, LinesField, OptionalPart, SubsetField } from "./fields";
import { t } from "./texts";

export function PriorityRules() {
  return (
    <Section title={t("priorityRules")} description={t("priorityRulesAbout")}>
      <OptionalPart at="/reprioritise" label={t("reprioritises")} blank={{ intervalSeconds: 60 }}>
        <Rows at="/reprioritise/rules" noun={t("rule")} blank={{ waitingSeconds: 3600, addPriority: 10 }} divided>
          {(at) => <Rule at={at} />}
        </Rows>
        <DurationField at="/reprioritise/intervalSeconds" label={t("interval")} />
      </OptionalPart>
    </Section>
  );
}

function Rule({ at }: { at: string }) {
  const start = (member: string, label: string) => ({
    member,
    label,
    initial: 3600,
    field: <DurationField at={`${at}/${member}`} label={t("time")} />,
  });
  return (
    <div className="worktypes-rule">
      <div className="editing-row">
        <EitherField
          at={at}
          label={t("when")}
          options={[start("waitingSeconds", t("afterWaiting")), start("dueWithinSeconds", t("beforeDue"))]}
        />
        <TextField at={`${at}/addPriority`} type="number" label={t("addPoints")} />
      </div>
      <div className="editing-row">
        <DurationField at={`${at}/everySeconds`} label={t("repeatEvery")} optional />
        <TextField at={`${at}/maximum`} type="number" label={t("maximum")} />
      </div>
      <Rows at={`${at}/when`} noun={t("condition")}>
        {(row) => <Condition at={row} />}
      </Rows>
    </div>
  );
}

function Condition({ at }: { at: string }) {
  const attributes = useAttributes();
  const subject = { at: `${at}/attribute`, label: t("onlyIf") };
  const values = { at: `${at}/values`, label: t("isOneOf") };
  const { value: name } = useValue<string>(subject.at);
  const options = attributes.find(({ id }) => id === name)?.values;
  return (
    <>
      {attributes.length > 0 ? <ReferenceField {...subject} among={attributes} /> : <TextField {...subject} code />}
      {options ? <SubsetField {...values} options={options} /> : <LinesField {...values} />}
    </>
  );
}
