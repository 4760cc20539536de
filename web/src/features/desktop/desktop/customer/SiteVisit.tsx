import { useState } from "react";
import { api, usePolled } from "../../../../shared/api";
import { Facts, VisitScores } from "../../../../shared/conversation";
import { formatTime } from "../../../../shared/text";
import { Badge } from "../../../../shared/ui";
import type { Work } from "../model/work";
import { t } from "../texts";
import { DetailSection } from "./DetailSection";
import "./SiteVisit.css";

const refreshMs = 3000;
const pageCount = 5;

/** The tracked visit in which a web conversation began. It shows nothing if there is none. */
export function SiteVisit({ work: { id, segment } }: { work: Work }) {
  const [isTracked, setTracked] = useState(true);
  const { data } = usePolled(
    async (signal) => {
      const { detail } = await api.get("/conversations/{id}/visit", { path: { id }, signal });
      setTracked(!!detail);
      return detail;
    },
    [id],
    segment && isTracked ? refreshMs : Number.POSITIVE_INFINITY,
  );
  if (!data) return null;
  const { segments, outcomes, scores, attributes, number } = data.visit;
  const pages = data.events.filter(({ type }) => type === "pageView").slice(0, pageCount);
  return (
    <DetailSection title={t("siteVisit")} isRegion>
      <div className="details-badges">
        {segments.map(({ id, name }) => (
          <Badge key={id} tone="accent">
            {name}
          </Badge>
        ))}
      </div>
      <VisitScores scores={scores} />
      <Facts
        facts={[
          [t("visitReached"), outcomes.map(({ name }) => name).join(", ")],
          [t("visitCampaign"), attributes.utmCampaign],
          [t("visitSource"), attributes.utmSource ?? attributes.referrer],
          [t("visitEarlier"), number > 1 && String(number - 1)],
        ]}
      />
      {pages.length > 0 && (
        <div className="details-pages">
          <h4>{t("lastPages")}</h4>
          <ol aria-label={t("lastPages")}>
            {pages.map(({ time, attributes: { title, path } }) => (
              <li key={time}>
                <span>
                  {title} <span className="muted">{path}</span>
                </span>
                <time className="muted" dateTime={time}>
                  {formatTime(time)}
                </time>
              </li>
            ))}
          </ol>
        </div>
      )}
    </DetailSection>
  );
}
