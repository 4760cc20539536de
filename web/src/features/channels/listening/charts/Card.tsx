import type { ReactNode } from "react";
import { Checkbox, Select } from "../../../../shared/ui";
import { t } from "../texts";
import { among, listOf, type View } from "../view";

export type ChartType = "line" | "pie" | "bar";

interface CardProps {
  /** Names the chart's title, and its settings in the URL. */
  id:
    | "mentionsOverTime"
    | "usersByTopic"
    | "netOverTime"
    | "sentimentByTopic"
    | "sentimentByPlatform"
    | "mentionsByPlatform"
    | "mentionsByBoth"
    | "contentByPlatform";
  view: View;
  /** The first is the default. A line can show the standard deviation. */
  types: readonly ChartType[];
  children: (chart: { label: string; type?: ChartType; showsDeviation: boolean }) => ReactNode;
}

/** One chart with its title and settings. */
export function Card({ id, view: { parameters, change }, types, children }: CardProps) {
  const label = t(id);
  const type = among(types, parameters[id])[0] ?? types[0];
  const deviations = listOf(parameters.deviation);
  const showsDeviation = type === "line" && deviations.includes(id);
  const toggle = (isOn: boolean) =>
    change({ deviation: (isOn ? [...deviations, id] : deviations.filter((other) => other !== id)).join() });
  return (
    <section className="listening-card" aria-label={label}>
      <div className="listening-card-header row">
        <h2>{label}</h2>
        {type === "line" && <Checkbox label={t("deviation")} checked={showsDeviation} onChange={toggle} />}
        {types.length > 1 && (
          <Select aria-label={t("chartType")} value={type} onChange={({ target }) => change({ [id]: target.value })}>
            {types.map((each) => (
              <option key={each} value={each}>
                {t(`type.${each}`)}
              </option>
            ))}
          </Select>
        )}
      </div>
      {children({ label, type, showsDeviation })}
      {showsDeviation && <p className="muted">{t("deviationHint")}</p>}
    </section>
  );
}
