import viewIcon from "icons/bar-chart.svg";
import savedIcon from "icons/bookmark.svg";
import sourcesIcon from "icons/box-arrow-in-right.svg";
import outboundIcon from "icons/box-arrow-up-right.svg";
import channelsIcon from "icons/broadcast.svg";
import interactionsIcon from "icons/chat-left-text.svg";
import valueIcon from "icons/coin.svg";
import flowsIcon from "icons/diagram-3.svg";
import exportsIcon from "icons/download.svg";
import outcomesIcon from "icons/flag.svg";
import dashboardIcon from "icons/grid-1x2.svg";
import agentsIcon from "icons/headset.svg";
import queuesIcon from "icons/inboxes.svg";
import backlogIcon from "icons/layers.svg";
import tasksIcon from "icons/list-check.svg";
import skillsIcon from "icons/mortarboard.svg";
import sharedIcon from "icons/people.svg";
import addIcon from "icons/plus-lg.svg";
import notificationIcon from "icons/send.svg";
import priorityIcon from "icons/sort-numeric-up.svg";
import levelIcon from "icons/speedometer2.svg";
import durationIcon from "icons/stopwatch.svg";
import codesIcon from "icons/tag.svg";
import callsIcon from "icons/telephone.svg";
import campaignIcon from "icons/telephone-outbound.svg";
import { api, useLoad, useSession } from "../../../shared/api";
import { matchPath, navigate, Redirect, usePath, useSearch } from "../../../shared/router";
import { NotFoundPage } from "../../../shared/shell";
import { SideNavigation, useCommands, WhenLoaded } from "../../../shared/ui";
import { callReports } from "./calls/pages";
import { isOfTasks, ReportsContext, useReadsAll, useReports, type View } from "./context";
import { DashboardPage } from "./dashboards/DashboardPage";
import { NewDashboardPage } from "./dashboards/NewDashboardPage";
import { ExportsPage, exportsPath } from "./exports";
import { InteractionPage } from "./interaction/InteractionPage";
import { decodeQuery, reportPath } from "./model/address";
import { trendOf } from "./model/query";
import { listSaved, newId, type SavedKind, savedPath } from "./saved/documents";
import { SavedViewPage } from "./saved/SavedViewPage";
import { t } from "./texts";
import { ReportScreen } from "./view/ReportScreen";
import "./Reports.css";

const viewIcons: Record<string, string> = {
  queues: queuesIcon,
  agents: agentsIcon,
  skills: skillsIcon,
  wrapUpCodes: codesIcon,
  channels: channelsIcon,
  outcomes: outcomesIcon,
  interactions: interactionsIcon,
  sources: sourcesIcon,
  backlog: backlogIcon,
  segmentServiceLevel: levelIcon,
  captureValue: valueIcon,
  captureDuration: durationIcon,
  resources: agentsIcon,
  queuePriorities: priorityIcon,
  queueDurations: durationIcon,
  taskDetail: tasksIcon,
  callDetails: callsIcon,
  campaignCalls: campaignIcon,
  notifications: notificationIcon,
};

const isOutbound = ({ id }: View) => id === "campaignCalls" || id === "notifications";

/** The interactions that campaigns, the API and agents have started. */
const outboundInteractions = {
  view: "interactions",
  filters: { direction: ["outbound"] },
  columns: ["startedAt", "conversation", "mediaType", "campaign", "campaignResult", "queue", "agent", "wrapUpCode"],
};

export function ReportsPage() {
  const { permissions } = useSession();
  const catalogue = useLoad(
    async (signal) => {
      const [{ items }, savedViews, dashboards] = await Promise.all([
        api.get("/reports/views", { signal }),
        savedLinks("saved-views", savedIcon, signal),
        savedLinks("dashboards", dashboardIcon, signal),
      ]);
      return { views: items, savedViews, dashboards };
    },
    [permissions],
  );
  return (
    <WhenLoaded result={catalogue}>
      {({ views, ...saved }) => (
        <ReportsContext.Provider value={{ views, reloadSaved: catalogue.reload }}>
          <Layout {...saved} />
        </ReportsContext.Provider>
      )}
    </WhenLoaded>
  );
}

async function savedLinks(kind: SavedKind, icon: string, signal: AbortSignal) {
  return (await listSaved(kind, signal)).map(({ id, document }) => ({
    to: savedPath(kind, id),
    title: document.name,
    icon: document.sharedWith?.length ? sharedIcon : icon,
  }));
}

function Layout({
  savedViews,
  dashboards,
}: Record<"savedViews" | "dashboards", Awaited<ReturnType<typeof savedLinks>>>) {
  const path = usePath();
  const readsAll = useReadsAll();
  // The period and the time zone stay when the user turns to another view.
  const { period, from, to, timeZone } = decodeQuery({ id: "", dimensions: [] }, useSearch());
  const linkTo = ({ id, title }: View) => {
    const query = { view: id, period, from, to, timeZone };
    const icon = viewIcons[id] ?? viewIcon;
    return id === "agents" && !readsAll
      ? { to: reportPath(trendOf(query)), title: t("myPerformance"), icon }
      : { to: reportPath(query), title, icon };
  };
  const catalogue = useReports().views;
  const views = catalogue.filter((view) => !isOfTasks(view) && !isOutbound(view)).map(linkTo);
  const { permissions } = useSession();
  const flows = permissions.includes("flowRuns.read")
    ? [{ to: "/automation/flow-reports", title: t("flows"), icon: flowsIcon }]
    : [];
  const outbound = catalogue.filter(isOutbound).map(linkTo);
  const outboundList = {
    to: reportPath({ ...outboundInteractions, period, from, to, timeZone }),
    title: t("outboundInteractions"),
    icon: outboundIcon,
  };
  const groups = [
    { links: [...views, ...flows, { to: exportsPath, title: t("exports"), icon: exportsIcon }] },
    { title: t("calls"), links: callReports.filter(({ permission }) => permissions.includes(permission)) },
    { title: t("outbound"), links: outbound.length > 0 ? [...outbound, outboundList] : [] },
    { title: t("tasks"), links: catalogue.filter(isOfTasks).map(linkTo) },
    {
      title: t("dashboards"),
      links: [...dashboards, { to: savedPath("dashboards", newId), title: t("newDashboard"), icon: addIcon }],
    },
    { title: t("savedViews"), links: savedViews },
  ];
  useCommands(
    groups
      .flatMap(({ links }) => links)
      .map(({ to, title, icon }) => ({ id: to, label: title, group: t("area"), icon, run: () => navigate(to) })),
  );
  if (matchPath("/reports", path) && views[0]) return <Redirect to={views[0].to} />;
  return (
    <SideNavigation label={t("area")} groups={groups}>
      <Content key={path} path={path} />
    </SideNavigation>
  );
}

function Content({ path }: { path: string }) {
  const search = useSearch();
  const view = useReports().views.find(({ id }) => matchPath("/reports/{view}", path)?.view === id);
  const item = matchPath("/reports/{kind}/{id}", path);
  const callReport = callReports.find(({ to }) => matchPath(to, path));
  if (callReport) return <callReport.Page />;
  if (matchPath(exportsPath, path)) return <ExportsPage />;
  if (item?.kind === "interactions") return <InteractionPage id={item.id} />;
  if (item?.kind === "saved-views") return <SavedViewPage id={item.id} />;
  if (item?.kind === "dashboards") return item.id === newId ? <NewDashboardPage /> : <DashboardPage id={item.id} />;
  return view ? <ReportScreen view={view} query={decodeQuery(view, search)} /> : <NotFoundPage />;
}
