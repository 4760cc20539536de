import type { ReactNode } from "react";
import type { ScheduleCoverage, WorkSchedule } from "../../../../shared/api/generated";
import { formatPercent } from "../../../../shared/text";
import { Banner } from "../../../../shared/ui";
import { hour } from "./clock";
import { slotsOf, totalsOf } from "./coverage";
import { formatHours } from "./format";
import { hasUnpublishedChanges, replayState } from "./status";
import { t } from "./texts";

interface SummaryProps {
  schedule: WorkSchedule;
  coverage?: ScheduleCoverage;
  /** The state. */
  children: ReactNode;
}

/** The figures of the shown week, and the result of the last generation. */
export function Summary({ schedule, coverage, children }: SummaryProps) {
  const { result, forecast, weeks } = schedule;
  const groups = coverage?.groups ?? [];
  const { required, short } = totalsOf(groups.flatMap((group) => slotsOf(coverage, group)));
  const judged = groups.filter(({ meetsGoal }) => typeof meetsGoal === "boolean");
  const met = judged.filter(({ meetsGoal }) => meetsGoal).length;
  const replay = replayState(schedule);
  const goals = t("goalsMet", { met, count: judged.length });
  return (
    <>
      <dl className="schedule-summary">
        <Fact label={t("state")} hint={hasUnpublishedChanges(schedule) ? t("changedHint") : undefined}>
          {children}
        </Fact>
        <Fact label={t(weeks > 1 ? "paidInWeek" : "paid")}>
          {coverage ? formatHours(coverage.paidHours * hour) : "–"}
        </Fact>
        <Fact label={t(weeks > 1 ? "coveredInWeek" : "covered")} hint={t("coveredHint")}>
          {required > 0 ? formatPercent(100 * (1 - short / required)) : forecast ? "–" : t("noForecast")}
        </Fact>
        <Fact label={t("replay")}>{replay === "current" && judged.length > 0 ? goals : t(`replay.${replay}`)}</Fact>
        {!!result?.bound && (
          <Fact label={t("distance")} hint={t("distanceHint")}>
            {t("aboveBound", { percent: formatPercent(Math.max(0, 100 * (result.cost / result.bound - 1))) })}
          </Fact>
        )}
      </dl>
      {!!result?.notes.length && (
        <Banner flush tone="warning">
          {t("notes", { notes: result.notes.join(" ") })}
        </Banner>
      )}
    </>
  );
}

function Fact({ label, hint, children }: { label: string; hint?: string; children: ReactNode }) {
  return (
    <div title={hint}>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}
