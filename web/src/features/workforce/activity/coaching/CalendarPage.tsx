import coachingIcon from "icons/people.svg";
import addIcon from "icons/plus-lg.svg";
import { api, largestPage, readPages, serverNow, usePolled, useSession } from "../../../../shared/api";
import type { CoachingAppointment } from "../../../../shared/api/generated";
import { Link, useQueryParameter } from "../../../../shared/router";
import { addDays, asDate, daysFrom, formatDay, formatWeek, startOfWeek } from "../../../../shared/text";
import {
  Checkbox,
  calendarDay,
  EmptyState,
  LinkButton,
  localTimeZone,
  Page,
  StaleBanner,
  WhenLoaded,
} from "../../../../shared/ui";
import { refreshMs, Stepper } from "../parts";
import { coachingPath } from "../paths";
import { t as names } from "../texts";
import { describeTime, inOrder, StateBadge } from "./Appointments";
import { t } from "./texts";

/** A week of the appointments in the user's divisions. */
export function CalendarPage() {
  const [given, setFrom] = useQueryParameter("from");
  const [mine, setMine] = useQueryParameter("mine");
  const { user } = useSession();
  const today = calendarDay(serverNow(), localTimeZone);
  const from = startOfWeek(asDate(given) ?? today, "monday");
  const days = daysFrom(from, 7);
  const query = { from, days: days.length, attendee: mine ? user.id : undefined, limit: largestPage };
  const week = usePolled(
    (signal) => readPages((cursor) => api.get("/coaching-appointments", { query: { ...query, cursor }, signal })),
    [query],
    refreshMs,
  );
  const create = (
    <LinkButton to={`${coachingPath}/new`} variant="primary" icon={addIcon}>
      {t("schedule")}
    </LinkButton>
  );
  const calendar = (items: CoachingAppointment[]) => (
    <ol className="activity-calendar" aria-label={t("days")}>
      {days.map((date) => (
        <li key={date} aria-current={date === today ? "date" : undefined}>
          <h2>{formatDay(date)}</h2>
          {inOrder(items.filter(({ plan }) => plan.date === date)).map((appointment) => (
            <Entry key={appointment.id} appointment={appointment} />
          ))}
        </li>
      ))}
    </ol>
  );
  const empty = <EmptyState icon={coachingIcon} title={t("emptyWeek")} description={t("emptyWeekHint")} />;
  return (
    <Page title={names("coaching")} actions={create}>
      <StaleBanner result={week} />
      <div className="activity-page stack">
        <div className="activity-line">
          <Stepper
            unit="week"
            label={formatWeek(from)}
            onStep={(step) => setFrom(addDays(from, 7 * step))}
            onToday={days.includes(today) ? undefined : () => setFrom("")}
          />
          <Checkbox label={t("onlyMine")} checked={!!mine} onChange={(checked) => setMine(checked ? "true" : "")} />
        </div>
        <WhenLoaded result={week}>{({ items }) => (items.length > 0 ? calendar(items) : empty)}</WhenLoaded>
      </div>
    </Page>
  );
}

function Entry({ appointment }: { appointment: CoachingAppointment }) {
  const { id, state, plan, agentName, facilitatorName } = appointment;
  return (
    <Link
      to={`${coachingPath}/${id}`}
      data-tone={state === "scheduled" || state === "inProgress" ? "accent" : "neutral"}
    >
      <small>{describeTime(appointment)}</small>
      <strong>{agentName}</strong>
      <span>{plan.title}</span>
      <small>{t("with", { name: facilitatorName })}</small>
      {state !== "scheduled" && <StateBadge state={state} />}
    </Link>
  );
}
