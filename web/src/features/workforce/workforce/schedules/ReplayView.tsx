import replayIcon from "icons/play-circle.svg";
import type { GroupCoverage, ScheduleCoverage, WorkSchedule } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { daysFrom, formatDay, formatPercent, formatTime } from "../../../../shared/text";
import { Badge, Banner, Button, type Column, EmptyState, LineChart, Section, Table } from "../../../../shared/ui";
import { periodOf, type Slot, slotsOf, totalsOf } from "./coverage";
import { usePlanning } from "./planning";
import { replayState } from "./status";
import { t } from "./texts";

interface ReplayViewProps {
  schedule: WorkSchedule;
  coverage: ScheduleCoverage;
  week: string;
  date: string;
  /** Absent while no check can start. */
  onCheck?: () => void;
  onPickDay: (date: string) => void;
}

/** The service level that the last replay gave each planning group, by day and by quarter-hour. */
export function ReplayView({ schedule, coverage, week, date, onCheck, onPickDay }: ReplayViewProps) {
  const { zone } = usePlanning();
  const [named, setGroup] = useQueryParameter("group");
  const state = replayState(schedule);
  const shown = coverage.groups.find(({ group }) => group === named) ?? coverage.groups[0];
  if (state === "none" || !shown) {
    return (
      <EmptyState
        icon={replayIcon}
        title={t("notChecked")}
        description={t(schedule.forecast ? "checkAbout" : "checkNeedsForecast")}
        action={onCheck && <Button onClick={onCheck}>{t("checkNow")}</Button>}
      />
    );
  }

  const dayColumn = (day: string): Column<GroupCoverage> => ({
    header: formatDay(day),
    numeric: true,
    cell: (group) => {
      const { level } = totalsOf(slotsOf(coverage, group, periodOf(day, 1, zone)));
      if (level === null) return <span className="muted">–</span>;
      const isBelow = level < group.goalPercent;
      const facts = { group: group.name, day: formatDay(day), level: formatPercent(level) };
      return (
        <button
          type="button"
          className="schedule-level"
          aria-label={t(isBelow ? "levelBelow" : "level", facts)}
          aria-pressed={group.group === shown.group && day === date}
          data-below={isBelow}
          onClick={() => {
            setGroup(group.group);
            onPickDay(day);
          }}
        >
          {isBelow && "▾ "}
          {facts.level}
        </button>
      );
    },
  });
  const columns: Column<GroupCoverage>[] = [
    { header: t("group"), cell: (group) => group.name },
    { header: t("goal"), numeric: true, cell: (group) => formatPercent(group.goalPercent) },
    { header: t("view.week"), cell: (group) => <WeekLevel coverage={coverage} group={group} /> },
    ...daysFrom(week, 7).map(dayColumn),
  ];
  return (
    <div>
      {state === "outdated" && (
        <Banner
          flush
          tone="warning"
          action={
            onCheck && (
              <Button size="small" onClick={onCheck}>
                {t("checkAgain")}
              </Button>
            )
          }
        >
          {t("outdatedAbout")}
        </Banner>
      )}
      <Table
        label={t("expectedLevel")}
        columns={columns}
        rows={coverage.groups.map((group) => ({ ...group, id: group.group }))}
        scrolls
      />
      <DayCharts group={shown} date={date} slots={slotsOf(coverage, shown, periodOf(date, 1, zone))} />
    </div>
  );
}

function WeekLevel({ coverage, group }: { coverage: ScheduleCoverage; group: GroupCoverage }) {
  const { level } = totalsOf(slotsOf(coverage, group));
  if (level === null) return <span className="muted">{t("noContacts")}</span>;
  // A goal can also limit the wait and the abandons.
  const miss = level < group.goalPercent ? "missed" : "otherGoalMissed";
  return (
    <span className="row">
      <strong>{formatPercent(level)}</strong>
      <Badge tone={group.meetsGoal ? "success" : "danger"}>{t(group.meetsGoal ? "met" : miss)}</Badge>
    </span>
  );
}

function DayCharts({ group, date, slots }: { group: GroupCoverage; date: string; slots: readonly Slot[] }) {
  const { zone } = usePlanning();
  const isBusy = slots.map(({ counted, required, scheduled }) => counted + required + scheduled > 0);
  const shown = slots.slice(Math.max(0, isBusy.indexOf(true)), isBusy.lastIndexOf(true) + 1);
  const categories = shown.map(({ start }) => formatTime(start, zone));
  const values = (value: (slot: Slot) => number | null) => shown.map(value);
  const levelAround = ({ counted }: Slot, index: number) =>
    counted > 0 ? totalsOf(shown.slice(Math.max(0, index - 2), index + 3)).level : null;
  return (
    <div className="schedule-charts">
      <Section title={t("groupOnDay", { group: group.name, day: formatDay(date) })} description={t("chartAbout")}>
        <LineChart
          label={t("levelByInterval")}
          unit="percent"
          height={190}
          categories={categories}
          series={[
            {
              id: "quarter",
              label: t("inQuarter"),
              color: 5,
              dashed: true,
              values: values((slot) => totalsOf([slot]).level),
            },
            { id: "smoothed", label: t("smoothed"), color: 0, values: shown.map(levelAround) },
          ]}
          markers={[{ value: group.goalPercent, label: t("goal"), tone: "success" }]}
        />
        <LineChart
          label={t("agentsByInterval")}
          height={150}
          categories={categories}
          series={[
            { id: "scheduled", label: t("scheduled"), color: 1, values: values((slot) => slot.scheduled) },
            { id: "required", label: t("required"), color: 5, dashed: true, values: values((slot) => slot.required) },
          ]}
        />
      </Section>
    </div>
  );
}
