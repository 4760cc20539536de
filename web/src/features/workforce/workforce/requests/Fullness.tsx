import { useState } from "react";
import { api, usePolled } from "../../../../shared/api";
import type { TimeOffDay, UnitOverview } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { addDays, asDate, formatDay, formatNumber, formatWeek } from "../../../../shared/text";
import { WhenLoaded } from "../../../../shared/ui";
import { Chooser, Stepper } from "../filters";
import { t } from "./texts";

interface FullnessProps {
  team: string;
  overview: UnitOverview;
  /** The day whose requests are listed. */
  date?: string;
  /** Rises when the user has changed a request. */
  changes: number;
  onPick: (date: string) => void;
}

const days = 14;

/** How much of each day's limit is granted. A day filters the list. */
export function Fullness({ team, overview, date, changes, onPick }: FullnessProps) {
  const [namedFrom, setFrom] = useQueryParameter("from");
  const [code, setCode] = useState("time-off");
  const from = asDate(namedFrom) ?? overview.today;
  const query = { unit: team, code, from, days };
  const loaded = usePolled((signal) => api.get("/time-off-days", { query, signal }), [query, changes], 15_000, {
    keepPrevious: true,
  });
  const limited = loaded.data?.items.filter(({ limitMinutes }) => typeof limitMinutes === "number");
  return (
    <section className="requests-fullness" aria-label={t("fullness")}>
      <div className="row">
        <h2>{t("fullness")}</h2>
        {overview.activities.length > 1 && (
          <Chooser label={t("code")} items={overview.activities} value={code} onChange={setCode} />
        )}
        <Stepper onPrevious={() => setFrom(addDays(from, -days))} onNext={() => setFrom(addDays(from, days))}>
          {formatWeek(from, days / 7)}
        </Stepper>
      </div>
      <WhenLoaded result={loaded}>
        {() =>
          limited?.length ? (
            <div className="requests-strip">
              {limited.map((day) => (
                <Day
                  key={day.date}
                  day={day}
                  isPicked={day.date === date}
                  onClick={() => onPick(day.date === date ? "" : day.date)}
                />
              ))}
            </div>
          ) : (
            <p className="muted">{t("noLimit")}</p>
          )
        }
      </WhenLoaded>
    </section>
  );
}

function Day({ day, isPicked, onClick }: { day: TimeOffDay; isPicked: boolean; onClick: () => void }) {
  const [used, limit] = [day.approvedMinutes / 60, (day.limitMinutes ?? 0) / 60];
  const share = limit > 0 ? used / limit : 1;
  const remark =
    day.waiting > 0 ? t("waiting", { count: day.waiting }) : share >= 1 && t(used > limit ? "overLimit" : "full");
  return (
    <button
      type="button"
      aria-pressed={isPicked}
      data-tone={share >= 1 ? "danger" : share >= 0.5 ? "warning" : "success"}
      onClick={onClick}
    >
      <span className="muted">{formatDay(day.date)}</span>{" "}
      <span>{t("granted", { used: formatNumber(used), limit: formatNumber(limit) })}</span>{" "}
      <span className="requests-meter">
        <span style={{ width: `${100 * Math.min(1, share)}%` }} />
      </span>
      <small>{remark}</small>
    </button>
  );
}
