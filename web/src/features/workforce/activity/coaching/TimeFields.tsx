import { useContext, useEffect, useState } from "react";
import { api, hasStatus, serverNow, useLoad } from "../../../../shared/api";
import type { CoachingAppointment, CoachingPlan, CoachingSlots } from "../../../../shared/api/generated";
import { FormContext, TextField } from "../../../../shared/editing";
import { asDate, formatDay, formatLength } from "../../../../shared/text";
import {
  Banner,
  calendarDay,
  Field,
  FieldGroup,
  Input,
  localTimeZone,
  Select,
  WhenLoaded,
} from "../../../../shared/ui";
import { formatPeriod } from "../dates";
import { ZoneNote } from "../schedule/Agenda";
import { t } from "./texts";

const lengths = [15, 30, 45, 60, 90, 120];

interface Props {
  plan: CoachingPlan;
  stored?: CoachingAppointment;
  /** Of the last submission. After a conflict the times are read again. */
  failure: unknown;
}

/** Chooses one of the best times or, as always without workforce management, only a date. */
export function TimeFields({ plan, stored, failure }: Props) {
  const { set, errors } = useContext(FormContext);
  const [from, setFrom] = useState<string>();
  const [isDateOnly, setDateOnly] = useState(!!stored && !stored.plan.start);
  const minutes = plan.minutes ?? 30;
  const query = {
    agent: plan.agent,
    facilitator: plan.facilitator ?? undefined,
    minutes,
    appointment: stored?.id,
    from: asDate(from ?? ""),
  };
  const found = useLoad((signal) => api.get("/coaching-slots", { query, signal }), [query]);
  const { reload } = found;
  useEffect(() => {
    if (hasStatus(failure, 409)) reload();
  }, [failure, reload]);

  // A time that is no longer shown must not be booked.
  const booked = stored?.plan.start;
  const isStale =
    found.data && plan.start && plan.start !== booked && !found.data.slots.some(({ start }) => start === plan.start);
  useEffect(() => {
    if (isStale) set("/start", undefined);
  }, [isStale, set]);

  const choose = (start?: string) => {
    setDateOnly(!start);
    set("/start", start);
    set("/date", undefined);
  };
  const choices = ({ slots, timeZone }: CoachingSlots) => {
    const dateField = (
      <TextField at="/date" type="date" label={t("date")} hint={timeZone ? undefined : t("notScheduled")} />
    );
    if (!timeZone) return dateField;
    const option = (start: string | undefined, note: string) => (
      <label key={start ?? ""} className="activity-option">
        <input
          type="radio"
          name="start"
          checked={start ? plan.start === start : isDateOnly}
          onChange={() => choose(start)}
        />
        <span>
          {start
            ? `${formatDay(calendarDay(Date.parse(start), timeZone))}, ${formatPeriod(start, minutes, timeZone)}`
            : t("dateOnly")}
          <small>{note}</small>
        </span>
      </label>
    );
    return (
      <>
        {slots.length === 0 && <Banner tone="warning">{t("noSlots")}</Banner>}
        <FieldGroup label={t("bestTimes")} hint={t("bestTimesHint")} error={isDateOnly ? undefined : errors["/start"]}>
          <div className="activity-slots">
            {booked && option(booked, t("booked"))}
            {slots
              .filter(({ start }) => start !== booked)
              .map(({ start, spareAgents }) =>
                option(start, t(spareAgents < 0 ? "short" : "spare", { count: Math.abs(spareAgents) })),
              )}
            {option(undefined, t("dateOnlyHint"))}
          </div>
        </FieldGroup>
        <ZoneNote zone={timeZone} />
        {isDateOnly && dateField}
      </>
    );
  };
  return (
    <>
      <div className="editing-row">
        <Field label={t("length")} error={errors["/minutes"]}>
          <Select value={minutes} onChange={({ target }) => set("/minutes", Number(target.value))}>
            {[...new Set([...lengths, minutes])].map((length) => (
              <option key={length} value={length}>
                {formatLength(length)}
              </option>
            ))}
          </Select>
        </Field>
        {(!found.data || found.data.timeZone) && (
          <Field label={t("searchFrom")}>
            <Input
              type="date"
              value={from ?? calendarDay(serverNow(), found.data?.timeZone ?? localTimeZone)}
              onChange={({ target }) => setFrom(target.value)}
            />
          </Field>
        )}
      </div>
      <WhenLoaded result={found}>{choices}</WhenLoaded>
    </>
  );
}
