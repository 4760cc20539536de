import type { Escalation } from "../../../shared/api/generated";
import { ReferenceField, Rows, SelectField, TextField, useValue } from "../../../shared/editing";
import { Section } from "../../../shared/ui";
import type { References } from "./documents";
import { DurationField, EitherField, OptionalPart } from "./fields";
import { t } from "./texts";

export const defaultPercent = 80;

const actions = (["alert", "addPriority", "setPriority", "moveToQueue", "moveToWorkbin"] as const).map(
  (id) => [id, t(`action.${id}`)] as const,
);

export function Deadlines({ schedules }: References) {
  return (
    <Section title={t("deadlines")} description={t("deadlinesAbout")}>
      <div className="editing-row">
        <DurationField at="/slaSeconds" label={t("sla")} business />
        <ReferenceField at="/calendar" label={t("calendar")} among={schedules} none={t("alwaysOpen")} />
        <ReferenceField at="/holidays" label={t("holidays")} among={schedules} none={t("none")} />
      </div>
      <div className="editing-row">
        <DurationField at="/defaults/dueSeconds" label={t("dueAfter")} />
        <DurationField at="/dueSoonSeconds" label={t("dueSoonLead")} />
        <DurationField at="/defaults/expirationSeconds" label={t("expiresAfter")} />
      </div>
    </Section>
  );
}

export function Escalations(references: References) {
  return (
    <Section title={t("escalations")} description={t("escalationsAbout")}>
      <Rows
        at="/escalations"
        noun={t("escalation")}
        blank={{ atPercentOfSla: defaultPercent, action: "alert" }}
        divided
      >
        {(at) => <EscalationFields at={at} {...references} />}
      </Rows>
      <OptionalPart at="/overflow" label={t("overflows")}>
        <div className="editing-row">
          <DurationField at="/overflow/maxWaitSeconds" label={t("overflowAfter")} business />
          <ReferenceField at="/overflow/queue" label={t("overflowQueue")} among={references.queues} />
        </div>
      </OptionalPart>
    </Section>
  );
}

function EscalationFields({ at, queues, workbins }: References & { at: string }) {
  const { value, set } = useValue<Escalation>(at);
  const action = value?.action ?? "alert";
  const choose = (chosen: string) =>
    set({ ...value, action: chosen as typeof action, priority: undefined, queue: undefined, workbin: undefined });
  const percent = (
    <TextField at={`${at}/atPercentOfSla`} type="number" label={t("percent")} placeholder={`${defaultPercent}`} />
  );
  const delay = <DurationField at={`${at}/afterSeconds`} label={t("time")} business />;
  return (
    <>
      <EitherField
        at={at}
        label={t("when")}
        options={[
          { member: "atPercentOfSla", label: t("atPercent"), initial: defaultPercent, field: percent },
          { member: "afterSeconds", label: t("afterWaiting"), initial: 3600, field: delay },
        ]}
      />
      <SelectField at={`${at}/action`} label={t("action")} options={actions} onChange={choose} />
      {action.endsWith("Priority") && <TextField at={`${at}/priority`} type="number" label={t("points")} />}
      {action === "moveToQueue" && <ReferenceField at={`${at}/queue`} label={t("toQueue")} among={queues} />}
      {action === "moveToWorkbin" && <ReferenceField at={`${at}/workbin`} label={t("toWorkbin")} among={workbins} />}
    </>
  );
}
