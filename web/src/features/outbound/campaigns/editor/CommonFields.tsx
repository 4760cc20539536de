import type { ContactList } from "../../../../shared/api/generated";
import {
  FlagField,
  MomentField,
  ReferenceField,
  ReferencesField,
  Rows,
  SelectField,
  TextField,
  TimeZoneField,
  useValue,
} from "../../../../shared/editing";
import { Section } from "../../../../shared/ui";
import type { Channel, References } from "../documents";
import { ColumnField, columnsHint, NumberField } from "./controls";
import { t } from "./texts";

export function ComplianceFields({ channel, references }: { channel: Channel; references: References }) {
  const isVoice = channel === "voice";
  const lists = references["do-not-contact-lists"];
  const { value: required = [] } = useValue<string[]>("/doNotContactLists");
  const { value: times } = useValue<string>("/callableTimes");
  const { value: anyHour } = useValue<boolean>("/anyHour");
  return (
    <Section title={t("compliance")} description={t("complianceAbout")}>
      <ReferencesField at="/ignoredDoNotContactLists" label={t("ignoredLists")} among={lists} />
      {required.length > 0 && <ReferencesField at="/doNotContactLists" label={t("requiredLists")} among={lists} />}
      <div className="editing-row">
        <ReferenceField
          at="/optOutList"
          label={t("optOutList")}
          hint={t("optOutListHint")}
          among={lists}
          none={t("suppressionList")}
        />
        {!anyHour && (
          <ReferenceField
            at="/callableTimes"
            label={t("callableTimes")}
            hint={t("callableTimesHint")}
            among={references["callable-times"]}
            none={t(channel === "email" ? "anyTime" : "daytime")}
          />
        )}
      </div>
      {(anyHour || (!times && channel !== "email")) && <FlagField at="/anyHour" label={t("anyHour")} />}
      <FlagField at="/allowsDuplicates" label={t("allowsDuplicates")} hint={t("allowsDuplicatesHint")} />
      <ReferenceField
        at="/consentPurpose"
        label={t("consentPurpose")}
        hint={t("consentPurposeHint")}
        among={references["consent-purposes"]}
        none={t("none")}
      />
      <div className="editing-row">
        {isVoice && <NumberField at="/limits/perContact" label={t("perContact")} />}
        {channel === "whatsapp" && (
          <NumberField at="/limits/perContact" label={t("perContact")} hint={t("perContactWhatsApp")} />
        )}
        {isVoice && <NumberField at="/limits/perNumber" label={t("perNumber")} optional />}
        <NumberField at="/limits/perDay" label={t("perDay")} hint={t("perDayHint")} optional />
      </div>
      <div className="editing-row">
        <NumberField at="/limits/perWeek" label={t("perWeek")} hint={t("perDayHint")} optional />
        <NumberField at="/limits/perPersonPerWeek" label={t("perPersonPerWeek")} hint={t("perPersonHint")} optional />
      </div>
    </Section>
  );
}

export function SelectionFields({ list, references }: { list?: ContactList; references: References }) {
  const { value: sort = [] } = useValue<unknown[]>("/sort");
  const directions = [
    [false, t("ascending")],
    [true, t("descending")],
  ] as const;
  return (
    <Section title={t("selection")}>
      <TextField at="/filter" label={t("filter")} hint={[t("filterHint"), columnsHint(list)].join(" ")} code optional />
      <Rows at="/sort" title={t("order")} noun={t("sortColumn")} blank={{ column: "" }} ordered>
        {(at) => (
          <>
            <ColumnField at={`${at}/column`} label={t("column")} list={list} hideLabel />
            <SelectField at={`${at}/descending`} label={t("direction")} options={directions} hideLabel />
          </>
        )}
      </Rows>
      {sort.length > 0 && (
        <FlagField at="/sortsDynamically" label={t("sortsDynamically")} hint={t("sortsDynamicallyHint")} />
      )}
      <ReferenceField at="/ruleSet" label={t("ruleSet")} among={references["campaign-rule-sets"]} none={t("none")} />
    </Section>
  );
}

export function ScheduleFields({ references }: { references: References }) {
  return (
    <Section title={t("schedule")} description={t("scheduleAbout")}>
      <div className="editing-row campaigns-moments">
        <MomentField at="/schedule/startsAt" label={t("startsAt")} hint={t("ownZone")} optional />
        <MomentField at="/schedule/endsAt" label={t("endsAt")} optional />
      </div>
      <div className="editing-row">
        <ReferenceField
          at="/schedule/times"
          label={t("runningHours")}
          among={references["callable-times"]}
          none={t("organizationHours")}
        />
        <TimeZoneField at="/schedule/timeZone" label={t("timeZone")} hint={t("timeZoneHint")} />
      </div>
      <FlagField at="/schedule/alwaysOpen" label={t("alwaysOpen")} hint={t("alwaysOpenHint")} />
      <FlagField at="/alwaysRunning" label={t("alwaysRunning")} hint={t("alwaysRunningHint")} />
    </Section>
  );
}
