import { serverNow } from "../api";
import { useFields } from "../state";
import { wallClock } from "../text";
import { Field, Input, localTimeZone, rejectFields, TimeZoneSelect } from "../ui";
import { t } from "./texts";

const quarterHour = 900_000;

/** Holds a callback's number and time. Unless a future time is given, it proposes one about an hour from now. */
export function useCallbackForm(number: string, scheduledAt?: string | null) {
  const fields = useFields(() => {
    const given = Date.parse(scheduledAt ?? "");
    const proposed = (Math.ceil(serverNow() / quarterHour) + 4) * quarterHour;
    return { number, time: wallClock(given > serverNow() ? given : proposed), timeZone: localTimeZone };
  });
  const body = () => {
    const { number, time, timeZone } = fields.values;
    rejectFields({ "/number": !number.trim() && t("numberMissing"), "/scheduledAt": !time && t("timeMissing") });
    // The browser resolves its own zone, whose name the cluster may not know.
    const local = new Date(time).toJSON();
    return timeZone === localTimeZone && local
      ? { number, scheduledAt: local }
      : { number, scheduledAt: `${time}:00`, timeZone };
  };
  return { ...fields, body };
}

interface CallbackFieldsProps {
  form: ReturnType<typeof useCallbackForm>;
  errors: Readonly<Record<string, string>>;
}

export function CallbackFields({ form, errors }: CallbackFieldsProps) {
  return (
    <>
      <Field label={t("number")} error={errors["/number"]}>
        <Input type="tel" maxLength={64} autoComplete="off" {...form.bind("number")} />
      </Field>
      <Field label={t("time")} hint={t("timeHint")} error={errors["/scheduledAt"]}>
        <Input type="datetime-local" {...form.bind("time")} />
      </Field>
      <Field label={t("timeZone")} error={errors["/timeZone"]}>
        <TimeZoneSelect value={form.values.timeZone} onChange={(zone) => form.set("timeZone", zone)} />
      </Field>
    </>
  );
}
