import { BarChart, PieChart } from "../../../../shared/ui";
import { t } from "../texts";
import { contentTypes } from "../view";
import { Card } from "./Card";
import type { ChartContext } from "./statistics";
import { Totals } from "./Totals";

/** The three charts of mentions by platform. */
export function Platforms({ statistics, view }: ChartContext) {
  const { counts, topics, platforms } = statistics;
  return (
    <>
      <Card id="mentionsByPlatform" view={view} types={["bar", "pie"]}>
        {({ label, type }) => (
          <Totals
            label={label}
            type={type}
            measure={t("mentions")}
            slices={platforms.map((platform) => ({ ...platform, value: counts({ platform: platform.id }).mentions }))}
            onSelect={(platform) => view.drill({ platforms: platform })}
          />
        )}
      </Card>
      <Card id="mentionsByBoth" view={view} types={["bar"]}>
        {({ label }) => (
          <BarChart
            label={label}
            categories={platforms.map((platform) => platform.label)}
            series={topics.map((topic) => ({
              ...topic,
              values: platforms.map(({ id }) => counts({ topic: topic.id, platform: id }).mentions),
            }))}
            onSelect={(index, topic) => view.drill({ platforms: platforms[index]?.id, topics: topic })}
            selectsOnRightClick
          />
        )}
      </Card>
      <Card id="contentByPlatform" view={view} types={["pie"]}>
        {({ label }) =>
          platforms.length === 0 ? (
            <PieChart label={label} slices={[]} />
          ) : (
            <ContentTypes statistics={statistics} view={view} />
          )
        }
      </Card>
    </>
  );
}

function ContentTypes({ statistics: { counts, platforms }, view }: ChartContext) {
  return (
    <div className="listening-pies">
      {platforms.map(({ id: platform, label }) => (
        <div key={platform}>
          <h3>{label}</h3>
          <PieChart
            label={label}
            size={platforms.length > 1 ? 72 : undefined}
            slices={contentTypes.map((id) => ({
              id,
              label: t(`content.${id}`),
              value: counts({ platform, contentType: id }).mentions,
            }))}
            onSelect={(type) => view.drill({ platforms: platform, contentTypes: type })}
          />
        </div>
      ))}
    </div>
  );
}
