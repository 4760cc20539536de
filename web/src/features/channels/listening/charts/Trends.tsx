import { LineChart } from "../../../../shared/ui";
import { t } from "../texts";
import { Card } from "./Card";
import { deviationBand } from "./deviation";
import type { ChartContext } from "./statistics";
import { Totals } from "./Totals";

const byTopic = [
  { id: "mentionsOverTime", measure: "mentions", types: ["line", "pie"] },
  { id: "usersByTopic", measure: "users", types: ["line", "pie", "bar"] },
] as const;

/** The three charts over time. */
export function Trends({ statistics: { counts, topics, intervals }, view }: ChartContext) {
  const axis = {
    categories: intervals.map(({ label }) => label),
    ticks: intervals.map(({ tick }) => tick),
    selectsOnRightClick: true,
  };
  const net = intervals.map((_, interval) => counts({ interval }).netSentiment ?? null);
  return (
    <>
      {byTopic.map(({ id, measure, types }) => (
        <Card key={id} id={id} view={view} types={types}>
          {({ label, type, showsDeviation }) =>
            type === "line" ? (
              <LineChart
                label={label}
                {...axis}
                series={topics.map((topic) => {
                  const values = intervals.map(({ hasBegun }, interval) =>
                    hasBegun ? counts({ topic: topic.id, interval })[measure] : null,
                  );
                  return { ...topic, values, ...(showsDeviation && deviationBand(values)) };
                })}
                onSelect={(index, topic) => view.drill({ period: intervals[index]?.period, topics: topic })}
              />
            ) : (
              <Totals
                label={label}
                type={type}
                measure={t(measure)}
                slices={topics.map((topic) => ({ ...topic, value: counts({ topic: topic.id })[measure] }))}
                onSelect={(topic) => view.drill({ topics: topic })}
              />
            )
          }
        </Card>
      ))}
      <Card id="netOverTime" view={view} types={["line"]}>
        {({ label, showsDeviation }) => (
          <LineChart
            label={label}
            unit="percent"
            {...axis}
            series={[{ id: "net", label: t("net"), values: net, ...(showsDeviation && deviationBand(net, -100, 100)) }]}
            onSelect={(index) => view.drill({ period: intervals[index]?.period })}
          />
        )}
      </Card>
    </>
  );
}
