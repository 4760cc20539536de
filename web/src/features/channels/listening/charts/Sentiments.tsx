import { BarChart } from "../../../../shared/ui";
import { t } from "../texts";
import { sentiments } from "../view";
import { Card } from "./Card";
import type { ChartContext } from "./statistics";

const colors = { positive: 4, negative: 3, neutral: 0, unknown: 5 };
const series = sentiments.map((id) => ({ id, label: t(id), color: colors[id] }));

/** Sentiment in numbers by topic, and in shares by platform. */
export function Sentiments({ statistics: { counts, topics, platforms }, view }: ChartContext) {
  const byPlatform = platforms.map(({ id }) => counts({ platform: id }));
  // Rounded down, so that the stack never passes 100 % and adds a step to the axis.
  const share = (part: number, whole: number) => Math.floor((100 * 2 ** 20 * part) / whole) / 2 ** 20;
  return (
    <>
      <Card id="sentimentByTopic" view={view} types={["bar"]}>
        {({ label }) => (
          <BarChart
            label={label}
            categories={topics.map((topic) => topic.label)}
            series={series.map((one) => ({ ...one, values: topics.map(({ id }) => counts({ topic: id })[one.id]) }))}
            onSelect={(index, sentiment) => view.drill({ topics: topics[index]?.id, sentiments: sentiment })}
            selectsOnRightClick
          />
        )}
      </Card>
      <Card id="sentimentByPlatform" view={view} types={["bar"]}>
        {({ label }) => (
          <BarChart
            stacked
            label={label}
            unit="percent"
            categories={platforms.map((platform) => platform.label)}
            series={series.map((one) => ({
              ...one,
              values: byPlatform.map((group) => share(group[one.id], group.mentions)),
            }))}
            onSelect={(index, sentiment) => view.drill({ platforms: platforms[index]?.id, sentiments: sentiment })}
            selectsOnRightClick
          />
        )}
      </Card>
    </>
  );
}
