import { useMemo } from "react";
import { formatPercent } from "../../../../shared/text";
import { Banner, FigureTile, FigureTiles } from "../../../../shared/ui";
import { t } from "../texts";
import type { View } from "../view";
import { Platforms } from "./Platforms";
import { Sentiments } from "./Sentiments";
import { type Summary, statisticsOf } from "./statistics";
import { Trends } from "./Trends";

export function Charts({ summary, view }: { summary: Summary; view: View }) {
  const statistics = useMemo(() => statisticsOf(summary), [summary]);
  const total = statistics.counts({});
  return (
    <div className="listening-charts stack">
      <FigureTiles>
        <FigureTile label={t("mentions")} hint={t("mentionsHint")} value={total.mentions} />
        <FigureTile label={t("users")} hint={t("usersHint")} value={total.users} />
        <FigureTile label={t("net")} hint={t("netHint")} value={total.netSentiment ?? null} format={formatPercent} />
        <FigureTile label={t("routed")} hint={t("routedHint")} value={total.routed} />
      </FigureTiles>
      {statistics.hasMoreTopics && <Banner>{t("manyTopics", { count: statistics.topics.length })}</Banner>}
      <div className="listening-grid">
        <Trends statistics={statistics} view={view} />
        <Sentiments statistics={statistics} view={view} />
        <Platforms statistics={statistics} view={view} />
      </div>
    </div>
  );
}
