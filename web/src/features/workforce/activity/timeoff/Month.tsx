import { api, usePolled } from "../../../../shared/api";
import type { OwnSchedule, TimeOffDay, TimeOffRequest, WorkforceActivity } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { addDays, asDate, daysFrom, formatDayAs, startOfWeek } from "../../../../shared/text";
import { StaleBanner, type Tone, WhenLoaded } from "../../../../shared/ui";
import { refreshMs, Stepper } from "../parts";
import { t } from "./texts";
import "./timeoff.css";

type Status = "open" | "filling" | "full" | "free" | "approved" | "pending" | "waitlisted";

const tones: Record<Status, Tone> = {
  open: "success",
  filling: "warning",
  full: "danger",
  free: "neutral",
  approved: "accent",
  pending: "accent",
  waitlisted: "accent",
};

const firstOf = (date: string) => `${date.slice(0, 7)}-01`;

/** A day is full when it has no room for a whole day off, or when others already wait for it. */
function statusOf(day: TimeOffDay, own?: TimeOffRequest): Status {
  if (own && own.state !== "denied" && own.state !== "cancelled") return own.state;
  if (!day.isWorkday) return "free";
  const limit = day.limitMinutes ?? Number.POSITIVE_INFINITY;
  if (day.waiting > 0 || day.approvedMinutes + day.minutes > limit) return "full";
  return day.approvedMinutes >= limit / 2 ? "filling" : "open";
}

interface Props {
  schedule: OwnSchedule;
  code: WorkforceActivity;
  /** The user's open requests. */
  requests: TimeOffRequest[];
  chosen: string[];
  onToggle: (date: string) => void;
}

/** A month that shows how full each day is, and in which days are chosen. */
export function Month({ schedule: { today, weekStart }, code, requests, chosen, onToggle }: Props) {
  const [given, setFrom] = useQueryParameter("from");
  const from = firstOf(asDate(given) ?? today);
  const next = firstOf(addDays(from, 31));
  const month = usePolled(
    (signal) => api.get("/time-off-days", { query: { from, days: 31, code: code.id }, signal }),
    [from, code.id, requests.map(({ id, state }) => [id, state])],
    refreshMs,
    { keepPrevious: true },
  );
  const cell = (day: TimeOffDay, index: number) => {
    const { date, limitMinutes, approvedMinutes, waiting } = day;
    const own = requests.find(({ dates }) => dates.includes(date));
    const status = statusOf(day, own);
    const isPast = date < today;
    const label = [
      formatDayAs(date, { weekday: "long", day: "numeric", month: "long" }),
      !isPast && t(`day.${status}`),
      waiting > 0 && t("waitingCount", { count: waiting }),
    ];
    return (
      <button
        key={date}
        type="button"
        aria-label={label.filter(Boolean).join(", ")}
        aria-pressed={chosen.includes(date)}
        aria-current={date === today ? "date" : undefined}
        disabled={isPast || status === "free" || (own && !own.from)}
        data-tone={isPast ? "neutral" : tones[status]}
        style={index === 0 ? { gridColumn: daysFrom(startOfWeek(date, weekStart), 7).indexOf(date) + 1 } : undefined}
        onClick={() => onToggle(date)}
      >
        {formatDayAs(date, { day: "numeric" })}
        {!isPast && status !== "free" && <small>{t(`day.${status}`)}</small>}
        {!isPast && !own && day.isWorkday && !!limitMinutes && (
          <span style={{ width: `${Math.min(100, (100 * approvedMinutes) / limitMinutes)}%` }} />
        )}
      </button>
    );
  };
  return (
    <>
      <Stepper
        unit="month"
        label={formatDayAs(from, { month: "long", year: "numeric" })}
        onStep={(step) => setFrom(step > 0 ? next : firstOf(addDays(from, -1)))}
        onToday={from === firstOf(today) ? undefined : () => setFrom("")}
      />
      <StaleBanner result={month} />
      <WhenLoaded result={month}>
        {({ items }) => (
          <div className="activity-month">
            {daysFrom(startOfWeek(today, weekStart), 7).map((date) => (
              <small key={date} aria-hidden>
                {formatDayAs(date, { weekday: "short" })}
              </small>
            ))}
            {items.filter(({ date }) => firstOf(date) === items[0]?.date).map(cell)}
          </div>
        )}
      </WhenLoaded>
      <p className="activity-note">{t("legend")}</p>
    </>
  );
}
