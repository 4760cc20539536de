import refreshIcon from "icons/arrow-clockwise.svg";
import listeningIcon from "icons/megaphone.svg";
import { useEffect } from "react";
import { api, errorMessage, useLoad, useSession } from "../../../shared/api";
import { newId, ViewMenu } from "../../../shared/editing";
import { Banner, EmptyState, IconButton, LinkButton, Page, Tabs, WhenLoaded } from "../../../shared/ui";
import { Charts } from "./charts/Charts";
import { Filters } from "./Filters";
import { PostList } from "./posts/PostList";
import { t } from "./texts";
import { useView } from "./view";
import "./Listening.css";

const refreshMs = 15_000;
const tabs = [
  { id: "charts", label: t("charts") },
  { id: "posts", label: t("posts") },
] as const;
const sharing = { permission: "reports.readAll", label: t("share"), hint: t("shareHint") };

export function ListeningPage() {
  const view = useView();
  const { filter, interval, isFiltered } = view;
  const { permissions } = useSession();
  const result = useLoad(
    async (signal) => ({
      ...(await api.post("/social-listening/summary", { body: { filter, interval }, signal })),
      interval,
      timeZone: filter.timeZone,
    }),
    [filter, interval],
    { keepPrevious: true },
  );
  const { data, error, loading, reload } = result;
  useEffect(() => {
    if (isFiltered || loading) return;
    const timer = setInterval(() => document.hidden || reload(), refreshMs);
    return () => clearInterval(timer);
  }, [isFiltered, loading, reload]);
  const tab = view.parameters.tab === "posts" ? "posts" : "charts";
  const actions = (
    <>
      <span className="listening-refresh muted">{t(isFiltered ? "paused" : "live")}</span>
      <IconButton icon={refreshIcon} label={t("refresh")} busy={loading} onClick={reload} />
      {permissions.includes("reports.read") && <ViewMenu kind="listening-views" sharing={sharing} />}
    </>
  );
  const hasTopics = data !== undefined && data.topics.length > 0;
  const isQuiet = hasTopics && !isFiltered && data.groups.every(({ mentions }) => mentions === 0);
  const setUp = permissions.includes("social.manage") && (
    <div className="row">
      {permissions.includes("channels.manage") && <LinkButton to="/admin/channels">{t("connect")}</LinkButton>}
      <LinkButton to={`/admin/${hasTopics ? "social-ingestion-rules" : "social-topics"}/${newId}`}>
        {t(hasTopics ? "addRule" : "addTopic")}
      </LinkButton>
    </div>
  );
  return (
    <Page title={t("title")} actions={actions}>
      <Filters view={view} topics={data?.topics ?? []} />
      {data && error !== undefined && (
        <Banner tone="warning" flush>
          {t("stale", { reason: errorMessage(error) })}
        </Banner>
      )}
      {isQuiet && (
        <Banner flush action={setUp}>
          {t("nothingStored")}
        </Banner>
      )}
      <WhenLoaded result={result}>
        {(summary) =>
          summary.topics.length === 0 ? (
            <EmptyState icon={listeningIcon} title={t("noTopics")} description={t("noTopicsHint")} action={setUp} />
          ) : (
            <div className="listening-tabs">
              <Tabs
                label={t("title")}
                tabs={tabs}
                selected={tab}
                onSelect={(id) => view.change({ tab: id === "posts" ? id : "" })}
              >
                {tab === "charts" ? (
                  <Charts summary={summary} view={view} />
                ) : (
                  <PostList key={JSON.stringify(filter)} summary={summary} view={view} onChange={reload} />
                )}
              </Tabs>
            </div>
          )
        }
      </WhenLoaded>
    </Page>
  );
}
