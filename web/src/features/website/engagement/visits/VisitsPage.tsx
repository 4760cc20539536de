import visitorsIcon from "icons/people.svg";
import { api, useLoad, usePolled, useServerNow } from "../../../../shared/api";
import type { SiteOutcome, SiteVisit, TrackingSite, VisitorSegment } from "../../../../shared/api/generated";
import { formatScore } from "../../../../shared/conversation";
import { readAll } from "../../../../shared/editing";
import { matchPath, usePath, useQueryParameter } from "../../../../shared/router";
import { formatRelative } from "../../../../shared/text";
import {
  Badge,
  type Column,
  EmptyState,
  numberColumn,
  Report,
  Select,
  StaleBanner,
  Table,
  WhenLoaded,
} from "../../../../shared/ui";
import { outcomes, paths, segments, visitPath } from "../kinds";
import { ScriptTag } from "../ScriptTag";
import { SitePage } from "../SitePage";
import { furthestStage, Labels, StageBadge, visitorName } from "./badges";
import { t } from "./texts";
import { VisitPage } from "./VisitPage";

const refreshMs = 3000;
const limit = 100;
const windows = ["5", "30", "1440"] as const;
/** More columns of scores would not fit. A visit's page has them all. */
const scoreColumns = 2;

export function VisitsPage() {
  const id = matchPath(`${paths.visits}/{id}`, usePath())?.id;
  if (id) return <VisitPage id={id} />;
  return (
    <SitePage title={t("liveVisitors")} report="siteVisits">
      {(site) => <LiveVisitors site={site} />}
    </SitePage>
  );
}

function LiveVisitors({ site }: { site: TrackingSite }) {
  const [givenSegment, setSegment] = useQueryParameter("segment");
  const [givenMinutes, setMinutes] = useQueryParameter("minutes");
  const parts = useLoad(
    (signal) => Promise.all([readAll<VisitorSegment>(segments.id, signal), readAll<SiteOutcome>(outcomes.id, signal)]),
    [],
  );
  const ownSegments = parts.data?.[0].filter((each) => each.site === site.id);
  const ownOutcomes = parts.data?.[1].filter((each) => each.site === site.id) ?? [];
  const segment = ownSegments?.every(({ id }) => id !== givenSegment) ? "" : givenSegment;
  const minutes = windows.find((each) => each === givenMinutes) ?? windows[0];
  const query = { segment: segment || undefined, minutes: Number(minutes), limit };
  const result = usePolled(
    (signal) => api.get("/tracking-sites/{id}/visits", { path: { id: site.id }, query, signal }),
    [site.id, query],
    refreshMs,
  );
  const now = useServerNow(10_000);
  const { total = 0, items = [] } = result.data ?? {};
  const filters = (
    <>
      <Select aria-label={t("segment")} value={segment} onChange={({ target }) => setSegment(target.value)}>
        <option value="">{t("allSegments")}</option>
        {ownSegments?.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </Select>
      <Select aria-label={t("activeWithin")} value={minutes} onChange={({ target }) => setMinutes(target.value)}>
        {windows.map((each) => (
          <option key={each} value={each}>
            {t(`within.${each}`)}
          </option>
        ))}
      </Select>
      {total > 0 && (
        <span className="muted">
          {total > items.length ? t("newest", { shown: items.length, total }) : t("total", { count: total })}
        </span>
      )}
    </>
  );
  const empty = (
    <>
      <EmptyState
        icon={visitorsIcon}
        title={t("noVisitors")}
        description={t(segment ? "noneInSegment" : "noVisitorsHint")}
      />
      {!segment && <ScriptTag {...site} />}
    </>
  );
  return (
    <div className="engagement-live">
      <StaleBanner result={result} />
      <Report filters={filters}>
        <WhenLoaded result={result}>
          {() =>
            items.length === 0 ? (
              empty
            ) : (
              <Table
                label={t("liveVisitors")}
                columns={columns(ownOutcomes, now)}
                rows={items}
                link={({ id }) => visitPath(id)}
                scrolls
              />
            )
          }
        </WhenLoaded>
      </Report>
    </div>
  );
}

function columns(ownOutcomes: readonly SiteOutcome[], now: number): Column<SiteVisit>[] {
  const chance = ({ id, name }: SiteOutcome): Column<SiteVisit> => {
    const column = numberColumn<SiteVisit>(
      name,
      ({ scores }) => scores.find(({ outcome }) => outcome.id === id)?.score,
      formatScore,
    );
    const cell = (visit: SiteVisit) =>
      visit.outcomes.some((each) => each.id === id) ? <Badge tone="success">{t("reached")}</Badge> : column.cell(visit);
    return { ...column, id: `score.${id}`, cell };
  };
  return [
    {
      header: t("visitor"),
      cell: (visit) => (
        <>
          {visitorName(visit)} {visit.number > 1 && <Badge>{t("returning")}</Badge>}
        </>
      ),
    },
    {
      header: t("page"),
      cell: ({ pageTitle, page }) => <span className="engagement-page truncate">{pageTitle || page}</span>,
    },
    { ...numberColumn<SiteVisit>(t("pages"), ({ pageViews }) => pageViews), secondary: true },
    { header: t("segments"), cell: (visit) => <Labels labels={visit.segments} tone="accent" />, secondary: true },
    ...ownOutcomes.slice(0, scoreColumns).map(chance),
    { header: t("offer"), cell: (visit) => <StageBadge stage={furthestStage(visit)} />, secondary: true },
    { header: t("lastActive"), cell: ({ lastEventAt }) => formatRelative(lastEventAt, now), secondary: true },
  ];
}
