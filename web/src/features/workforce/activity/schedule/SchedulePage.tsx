import calendarIcon from "icons/calendar-plus.svg";
import chevronIcon from "icons/chevron-down.svg";
import preferencesIcon from "icons/heart.svg";
import { useState } from "react";
import { api, usePolled, useServerNow } from "../../../../shared/api";
import type { OwnSchedule } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { addDays, asDate, daysFrom, formatDay, formatLength, formatWeek, startOfWeek } from "../../../../shared/text";
import { Badge, Banner, Button, Icon, Page, StaleBanner, WhenLoaded } from "../../../../shared/ui";
import { formatTimes } from "../dates";
import { refreshMs, Stepper } from "../parts";
import { t as names } from "../texts";
import { Agenda, DayBar, ZoneNote } from "./Agenda";
import { CalendarLinkDialog } from "./CalendarLinkDialog";
import { PreferencesDialog } from "./PreferencesDialog";
import { t } from "./texts";

/** Reads the week around a date, or the present one. The unit decides on which day a week starts. */
async function readWeek(date: string | undefined, signal: AbortSignal) {
  const { today, weekStart } = await api.get("/my-schedule", { query: { days: 1 }, signal });
  const from = startOfWeek(date ?? today, weekStart);
  return { from, schedule: await api.get("/my-schedule", { query: { from, days: 7 }, signal }) };
}

export function SchedulePage() {
  const [given, setFrom] = useQueryParameter("from");
  const week = usePolled((signal) => readWeek(asDate(given), signal), [given], refreshMs, { keepPrevious: true });
  const [dialog, setDialog] = useState<"preferences" | "calendar">();
  const shared = { onChange: week.reload, onClose: () => setDialog(undefined) };
  return (
    <Page title={names("schedule")}>
      <StaleBanner result={week} />
      <WhenLoaded result={week}>
        {({ from, schedule }) => (
          <div className="activity-page activity-narrow stack">
            <div className="activity-line">
              <Stepper
                unit="week"
                label={formatWeek(from)}
                onStep={(step) => setFrom(addDays(asDate(given) ?? from, 7 * step))}
                onToday={daysFrom(from, 7).includes(schedule.today) ? undefined : () => setFrom("")}
              />
              {schedule.timeZone && <strong>{t("paid", { length: formatLength(schedule.paidMinutes) })}</strong>}
            </div>
            {schedule.shifts.length === 0 && (
              <Banner tone="neutral">{t(schedule.timeZone ? "emptyWeek" : "notScheduled")}</Banner>
            )}
            <Week from={from} schedule={schedule} />
            <ZoneNote zone={schedule.timeZone} />
            <div className="activity-buttons">
              {schedule.timeZone && (
                <Button icon={preferencesIcon} onClick={() => setDialog("preferences")}>
                  {t("preferences")}
                </Button>
              )}
              <Button icon={calendarIcon} onClick={() => setDialog("calendar")}>
                {t("calendar")}
              </Button>
            </div>
            {dialog === "preferences" && <PreferencesDialog initial={schedule.preferences} {...shared} />}
            {dialog === "calendar" && <CalendarLinkDialog hasLink={schedule.hasCalendarLink} {...shared} />}
          </div>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Week({ from, schedule }: { from: string; schedule: OwnSchedule }) {
  const { today, timeZone, daysOff } = schedule;
  const now = useServerNow();
  const work = schedule.entries.filter(({ date }) => date >= from && !daysOff.includes(date));
  const day = (date: string) => {
    const entries = work.filter((entry) => entry.date === date);
    const [first, last] = [entries[0], entries.at(-1)];
    const heading = (
      <span className="row">
        <strong>{formatDay(date)}</strong>
        {date === today && <Badge tone="accent">{t("today")}</Badge>}
      </span>
    );
    if (!first || !last)
      return (
        <div className="activity-day">
          {heading}
          {daysOff.includes(date) ? (
            <Badge tone="success">{t("timeOff")}</Badge>
          ) : (
            <span className="muted">{t("noShift")}</span>
          )}
        </div>
      );
    return (
      <details open={date === today}>
        <summary className="activity-day">
          {heading}
          <span className="row">
            {formatTimes(first.start, last.end, timeZone)}
            <Icon icon={chevronIcon} size={11} />
          </span>
          <DayBar entries={entries} among={work} />
        </summary>
        <Agenda entries={entries} zone={timeZone} now={now} />
      </details>
    );
  };
  return (
    <ol className="activity-week" aria-label={t("days")}>
      {daysFrom(from, 7).map((date) => (
        <li key={date}>{day(date)}</li>
      ))}
    </ol>
  );
}
