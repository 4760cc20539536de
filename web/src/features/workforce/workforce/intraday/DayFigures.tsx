import { formatPercent } from "../../../../shared/text";
import {
  FigureTile,
  FigureTiles,
  LineChart,
  percentOf,
  Section,
  type Series,
  unitFormats,
} from "../../../../shared/ui";
import { ratio, sum } from "../quarters";
import { activeSlots, type Day } from "./day";
import { t } from "./texts";
import "./intraday.css";

export function DayTiles({ day }: { day: Day }) {
  const slot = Math.floor(day.elapsed);
  const isToday = slot in day.times;
  // Agents are counted in the middle of a quarter-hour.
  const counted = Math.max(0, Math.floor(day.elapsed - 0.5));
  const soFar = (values: number[]) =>
    sum(values.map((value, index) => value * Math.max(0, Math.min(1, day.elapsed - index))));
  const [offered, expected] = [sum(day.offered), soFar(day.forecast)];
  const difference = percentOf(offered - expected, expected);
  const expectedHandling = ratio(soFar(day.forecastWork), expected);
  if (slot < 0) return null;
  return (
    <FigureTiles>
      <FigureTile
        label={t(isToday ? "contactsSoFar" : "contacts")}
        value={offered}
        note={
          difference !== null &&
          t("contactsNote", {
            difference: (difference > 0 ? "+" : "") + formatPercent(difference),
            count: Math.round(expected),
          })
        }
      />
      <FigureTile
        label={t("handleTime")}
        value={ratio(sum(day.work), sum(day.handled))}
        format={unitFormats.seconds}
        note={expectedHandling !== null && t("forecastIs", { value: unitFormats.seconds(expectedHandling) })}
      />
      <FigureTile
        label={t("serviceLevel")}
        hint={t("serviceLevelHint")}
        value={percentOf(sum(day.inTarget), sum(day.rated))}
        format={formatPercent}
        thresholds={{ direction: "below", warning: day.goal }}
        note={day.goal !== undefined && t("goalIs", { value: formatPercent(day.goal) })}
      />
      {isToday && (
        <FigureTile
          label={t("agentsOnQueue")}
          value={day.onQueue[counted] ?? null}
          note={t("agentsNote", {
            time: day.times[counted] ?? "",
            scheduled: day.scheduled[counted] ?? 0,
            required: day.required[counted] ?? 0,
          })}
        />
      )}
    </FigureTiles>
  );
}

export function DayCharts({ day }: { day: Day }) {
  const slots = activeSlots(day);
  const categories = slots.map((slot) => day.times[slot] ?? "");
  const axis = { categories, ticks: categories.map((time) => (time.endsWith(":00") ? time : "")), height: 190 };
  type Read = (at: (values: number[]) => number) => number | null;
  const line = (id: "actual" | "forecast" | "required" | "scheduled" | "onQueue", read: Read): Series => {
    const isActual = id === "actual" || id === "onQueue";
    // The present quarter-hour is incomplete, and would look like a drop.
    const values = slots.map((slot) => (isActual && slot + 1 > day.elapsed ? null : read((all) => all[slot] ?? 0)));
    return {
      id,
      label: t(id),
      values,
      dashed: !isActual && id !== "scheduled",
      color: isActual ? 0 : id === "scheduled" ? 2 : 5,
    };
  };
  const charts = [
    {
      label: t("contacts"),
      series: [line("forecast", (at) => at(day.forecast)), line("actual", (at) => at(day.offered))],
    },
    {
      label: t("agents"),
      series: [
        line("required", (at) => at(day.required)),
        line("scheduled", (at) => at(day.scheduled)),
        line("onQueue", (at) => at(day.onQueue)),
      ],
    },
    {
      label: t("handleTime"),
      unit: "seconds" as const,
      series: [
        line("forecast", (at) => ratio(at(day.forecastWork), at(day.forecast))),
        line("actual", (at) => ratio(at(day.work), at(day.handled))),
      ],
    },
    {
      label: t("serviceLevel"),
      unit: "percent" as const,
      series: [line("actual", (at) => percentOf(at(day.inTarget), at(day.rated)))],
      markers: day.goal === undefined ? [] : [{ value: day.goal, label: t("goal"), tone: "success" as const }],
    },
  ];
  return (
    <div className="workforce-intraday-charts">
      {charts.map((chart) => (
        <Section key={chart.label} title={chart.label}>
          <LineChart {...axis} {...chart} />
        </Section>
      ))}
    </div>
  );
}
