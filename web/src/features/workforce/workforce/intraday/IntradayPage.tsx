import groupIcon from "icons/collection.svg";
import { type ReactNode, useEffect, useState } from "react";
import { api, usePolled, useSession } from "../../../../shared/api";
import type { BusinessUnit, Intraday } from "../../../../shared/api/generated";
import { useQueryParameter, withSearch } from "../../../../shared/router";
import { addDays, asDate } from "../../../../shared/text";
import {
  Banner,
  Button,
  ConfirmDialog,
  EmptyState,
  Input,
  LinkButton,
  Report,
  StaleBanner,
  toast,
  WhenLoaded,
} from "../../../../shared/ui";
import { GroupChooser, Stepper } from "../filters";
import { sum, todayIn } from "../quarters";
import { t as area } from "../texts";
import { UnitPage } from "../unit";
import { DayCharts, DayTiles } from "./DayFigures";
import { dayOf } from "./day";
import { Reschedulings } from "./Reschedulings";
import { t } from "./texts";

const pauseMs = 15_000;
const reschedulingPauseMs = 1_500;

export function IntradayPage() {
  return <UnitPage title={area("intraday")}>{(unit) => <UnitDay unit={unit} />}</UnitPage>;
}

function UnitDay({ unit }: { unit: BusinessUnit }) {
  const [namedDate, setDate] = useQueryParameter("date");
  const [namedGroup, setGroup] = useQueryParameter("group");
  const [isReforecasting, setReforecasting] = useState(false);
  const mayEdit = useSession().permissions.includes("schedules.edit");
  const today = todayIn(unit);
  const date = asDate(namedDate) ?? today;
  const [isRescheduling, setRescheduling] = useState(false);
  const loaded = usePolled(
    async (signal) => {
      const request = { path: { id: unit.id }, query: { from: date }, signal };
      // The figures are read second, so that they include a rescheduling that has ended.
      const { items: runs } = await api.get("/business-units/{id}/reschedulings", request);
      return { ...(await api.get("/business-units/{id}/intraday", request)), runs };
    },
    [unit.id, date],
    isRescheduling ? reschedulingPauseMs : pauseMs,
  );
  const isPending = loaded.data?.runs.some(({ outcome, error }) => !outcome && !error) ?? false;
  useEffect(() => setRescheduling(isPending), [isPending]);
  const { groups = [], forecast, schedule } = loaded.data ?? {};
  const group = groups.find((each) => each.group === namedGroup)?.group;
  const reforecast = async () => {
    await api.post("/forecasts/{id}/reforecast", { path: { id: String(forecast) } });
    loaded.reload();
    toast(t("reforecastDone"));
  };
  const filters = (
    <>
      <Stepper onPrevious={() => setDate(addDays(date, -1))} onNext={() => setDate(addDays(date, 1))}>
        <DateInput date={date} onChange={setDate} />
      </Stepper>
      {date !== today && <Button onClick={() => setDate("")}>{t("today")}</Button>}
      {groups.length > 0 && (
        <GroupChooser
          items={groups.map(({ group, name }) => ({ id: group, name }))}
          value={group ?? ""}
          onChange={setGroup}
        />
      )}
      <div className="workforce-intraday-actions row">
        {forecast && mayEdit && date === today && (
          <Button onClick={() => setReforecasting(true)}>{t("reforecast")}</Button>
        )}
        {forecast && (
          <LinkButton to={withSearch(`/workforce/forecasts/${forecast}`, { view: "day", date, group })}>
            {t("openForecast")}
          </LinkButton>
        )}
        {schedule && (
          <LinkButton to={withSearch(`/workforce/schedules/${schedule}`, { date })}>{t("openSchedule")}</LinkButton>
        )}
      </div>
    </>
  );
  return (
    <>
      <StaleBanner result={loaded} />
      <Report filters={filters}>
        <WhenLoaded result={loaded}>
          {(intraday) => (
            <Figures intraday={intraday} group={group}>
              <Reschedulings
                unit={unit}
                date={date}
                runs={intraday.runs}
                onUndo={mayEdit && date === today ? loaded.reload : undefined}
              />
            </Figures>
          )}
        </WhenLoaded>
      </Report>
      {isReforecasting && (
        <ConfirmDialog
          title={t("reforecastTitle")}
          description={t("reforecastAbout")}
          confirmLabel={t("reforecast")}
          onConfirm={reforecast}
          onClose={() => setReforecasting(false)}
        />
      )}
    </>
  );
}

/** Holds a date that is half typed, and reports complete ones. */
function DateInput({ date, onChange }: { date: string; onChange: (date: string) => void }) {
  const [typed, setTyped] = useState<string>();
  const change = (text: string) => {
    setTyped(text);
    if (asDate(text)) onChange(text);
  };
  return (
    <Input
      type="date"
      aria-label={t("day")}
      value={typed ?? date}
      onChange={({ target }) => change(target.value)}
      onBlur={() => setTyped(undefined)}
    />
  );
}

function Figures({
  intraday,
  group,
  children,
}: {
  intraday: Intraday;
  group: string | undefined;
  children: ReactNode;
}) {
  const groups = intraday.groups.filter((each) => !group || each.group === group);
  if (groups.length === 0)
    return <EmptyState icon={groupIcon} title={t("noGroups")} description={t("noGroupsAbout")} />;
  const day = dayOf(intraday, groups);
  const missing = [
    !intraday.forecast && t("noForecast"),
    !intraday.schedule && t("noSchedule"),
    ...day.leftOut.map(({ name, offered }) => t("leftOut", { name, count: sum(offered) })),
  ].filter(Boolean);
  return (
    <>
      {missing.length > 0 && <Banner>{missing.join(" ")}</Banner>}
      <DayTiles day={day} />
      {children}
      <DayCharts day={day} />
    </>
  );
}
