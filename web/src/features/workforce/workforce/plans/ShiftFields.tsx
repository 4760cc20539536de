import type { WorkforceActivity, WorkPlanActivity, WorkPlanShift } from "../../../../shared/api/generated";
import { ReferenceField, Rows, TextField, useValue } from "../../../../shared/editing";
import { ClockField, LengthField, WeekdaysField } from "../configuration/fields";
import { t } from "./texts";

const longestMinutes = 960;

export function ShiftFields({ at, activities }: { at: string; activities: readonly WorkforceActivity[] }) {
  const last = useValue<WorkPlanShift>(at).value?.activities?.at(-1);
  const earliestMinute = Math.min(
    longestMinutes,
    last ? (last.latestMinute ?? last.earliestMinute) + last.minutes + 60 : 120,
  );
  const blank: WorkPlanActivity = { code: "break", minutes: 15, earliestMinute };
  const offQueue = activities.filter(({ category }) => category !== "onQueue");
  return (
    <div className="workforce-shift-fields stack">
      <div className="editing-row">
        <TextField at={`${at}/name`} label={t("shiftName")} optional />
        <WeekdaysField at={`${at}/days`} />
      </div>
      <div className="editing-row">
        <ClockField at={`${at}/earliestStart`} label={t("earliestStart")} />
        <ClockField at={`${at}/latestStart`} label={t("latestStart")} none={t("asEarliest")} />
        <LengthField at={`${at}/startStepMinutes`} label={t("startStep")} from={15} to={240} />
      </div>
      <div className="editing-row">
        <LengthField at={`${at}/minimumPaidMinutes`} label={t("minimumPaid")} from={60} to={longestMinutes} />
        <LengthField
          at={`${at}/maximumPaidMinutes`}
          label={t("maximumPaid")}
          from={60}
          to={longestMinutes}
          none={t("asMinimum")}
        />
      </div>
      <Rows at={`${at}/activities`} title={t("pauses")} noun={t("pause")} blank={blank}>
        {(pause) => <PauseFields at={pause} activities={offQueue} />}
      </Rows>
      <Problem at={at} />
    </div>
  );
}

function PauseFields({ at, activities }: { at: string; activities: readonly WorkforceActivity[] }) {
  return (
    <>
      <ReferenceField at={`${at}/code`} label={t("activity")} among={activities} />
      <LengthField at={`${at}/minutes`} label={t("length")} from={15} to={480} />
      <LengthField at={`${at}/earliestMinute`} label={t("earliest")} from={0} to={longestMinutes} />
      <LengthField at={`${at}/latestMinute`} label={t("latest")} from={0} to={longestMinutes} none={t("asEarliest")} />
      <Problem at={at} />
    </>
  );
}

/** The error of a whole shift or break, which no single field causes. */
function Problem({ at }: { at: string }) {
  const { error } = useValue(at);
  return error ? <p className="workforce-row-error ui-field-error">{error}</p> : null;
}
