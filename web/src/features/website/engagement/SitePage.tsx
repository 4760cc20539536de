import reportIcon from "icons/bar-chart.svg";
import addIcon from "icons/plus-lg.svg";
import { type ReactNode, useEffect } from "react";
import { useLoad, useSession } from "../../../shared/api";
import type { TrackingSite } from "../../../shared/api/generated";
import { type Listed, type ListedKind, newId, readAll } from "../../../shared/editing";
import { useQueryParameter } from "../../../shared/router";
import { EmptyState, LinkButton, Page, Select, WhenLoaded } from "../../../shared/ui";
import { sites } from "./kinds";
import { t } from "./texts";

/** Carries the choice from one page of the area to the next. */
let lastSite: string | undefined;

/** Returns the site that the user last looked at, or else the first. */
export function usualSite<Site extends Listed>(all: readonly Site[] = []): Site | undefined {
  return all.find(({ id }) => id === lastSite) ?? all[0];
}

interface SitePageProps {
  title: string;
  /** The report view with the history of this page. */
  report?: "siteVisits" | "actionMaps";
  children: (site: TrackingSite) => ReactNode;
}

/** A page about one site, which the user chooses in the header. */
export function SitePage({ title, report, children }: SitePageProps) {
  const [given, choose] = useQueryParameter("site");
  const all = useLoad((signal) => readAll<TrackingSite>(sites.id, signal), []);
  const site = all.data?.find(({ id }) => id === given) ?? usualSite(all.data);
  const readsReports = useSession().permissions.includes("reports.read");
  useEffect(() => {
    lastSite = site?.id ?? lastSite;
  }, [site]);
  const actions = site && (
    <div className="engagement-choice row">
      <Select aria-label={t("site")} value={site.id} onChange={({ target }) => choose(target.value)}>
        {all.data?.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </Select>
      {report && readsReports && (
        <LinkButton to={`/reports/${report}?period=last7Days&site=${site.id}`} icon={reportIcon}>
          {t("openReport")}
        </LinkButton>
      )}
    </div>
  );
  return (
    <Page title={title} actions={actions}>
      <WhenLoaded result={all}>{() => (site ? children(site) : <NoneYet kind={sites} />)}</WhenLoaded>
    </Page>
  );
}

/** Says that there is no document of a kind, and leads to its editor. */
export function NoneYet({ kind }: { kind: ListedKind }) {
  const action = kind.canManage(useSession()) && (
    <LinkButton to={`${kind.path}/${newId}`} variant="primary" icon={addIcon}>
      {kind.newTitle}
    </LinkButton>
  );
  return <EmptyState icon={kind.icon} title={kind.emptyTitle} description={kind.about} action={action} />;
}
