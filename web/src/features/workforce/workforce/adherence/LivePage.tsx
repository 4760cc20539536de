import searchIcon from "icons/search.svg";
import { api, usePolled } from "../../../../shared/api";
import type { LiveAdherence, UnitAdherence } from "../../../../shared/api/generated";
import { useQueryParameter, withSearch } from "../../../../shared/router";
import { formatDuration, formatTime, formatTimeAs } from "../../../../shared/text";
import {
  Badge,
  type Column,
  calendarDay,
  EmptyState,
  FigureTile,
  FigureTiles,
  Report,
  SearchInput,
  StaleBanner,
  Table,
  WhenLoaded,
} from "../../../../shared/ui";
import { Chooser } from "../filters";
import { t as area } from "../texts";
import { TeamPage, type TeamProps } from "./TeamPage";
import { statusName, t } from "./texts";

const [pauseMs, mostShown] = [3000, 200];
/** In the order of the list. */
const states = ["outOfAdherence", "withinThreshold", "inAdherence", "unscheduled"] as const;
const tones = {
  outOfAdherence: "danger",
  withinThreshold: "warning",
  inAdherence: "success",
  unscheduled: "neutral",
} as const;

export function LivePage() {
  return <TeamPage title={area("liveAdherence")} Content={Live} />;
}

function columns(now: number, timeZone: string): Column<LiveAdherence>[] {
  const when = (time: string) =>
    calendarDay(Date.parse(time), timeZone) === calendarDay(now, timeZone)
      ? formatTime(time, timeZone)
      : formatTimeAs(time, { weekday: "short", hour: "2-digit", minute: "2-digit", timeZone });
  return [
    { header: t("agent"), cell: ({ name }) => name, sortBy: ({ name }) => name },
    {
      header: t("state"),
      cell: ({ state }) => <Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>,
      sortBy: ({ state }) => states.indexOf(state),
    },
    {
      header: t("deviation"),
      cell: ({ since }) => (since ? formatDuration((now - Date.parse(since)) / 1000) : "–"),
      sortBy: ({ since }) => since,
      secondary: true,
    },
    { header: t("actual"), cell: ({ actual }) => statusName(actual), sortBy: ({ actual }) => statusName(actual) },
    {
      header: t("scheduled"),
      cell: ({ scheduled }) => (scheduled ? t("until", { name: scheduled.name, time: when(scheduled.end) }) : "–"),
      sortBy: ({ scheduled }) => scheduled?.name,
    },
    {
      header: t("next"),
      cell: ({ next }) => (next ? t("at", { name: next.name, time: when(next.start) }) : "–"),
      sortBy: ({ next }) => next?.start,
    },
  ];
}

function Live({ team, timeZone, chooser }: TeamProps) {
  const [search, setSearch] = useQueryParameter("q");
  const [state, setState] = useQueryParameter("state");
  const loaded = usePolled(
    (signal) => api.get("/management-units/{id}/adherence", { path: { id: team.id }, signal }),
    [team.id],
    pauseMs,
  );
  const filters = (
    <>
      {chooser}
      <Chooser
        label={t("state")}
        all={t("allStates")}
        items={states.map((id) => ({ id, name: t(`state.${id}`) }))}
        value={state}
        onChange={setState}
      />
      <div>
        <SearchInput label={t("search")} value={search} onChange={({ target }) => setSearch(target.value)} />
      </div>
    </>
  );
  const history = (agent: string) =>
    withSearch("/workforce/adherence-history", { unit: team.businessUnit, team: team.id, agent, period: "today" });
  const content = ({ now, agents }: UnitAdherence) => {
    const rows = states
      .filter((each) => !state || each === state)
      .flatMap((each) => agents.filter((agent) => agent.state === each))
      .filter(({ name }) => name.toLowerCase().includes(search.trim().toLowerCase()))
      .map((agent) => ({ ...agent, id: agent.agent }));
    return (
      <>
        <FigureTiles>
          {states.map((each) => (
            <FigureTile
              key={each}
              label={t(`state.${each}`)}
              value={agents.filter((agent) => agent.state === each).length}
              hint={each === "withinThreshold" ? t("thresholdHint") : undefined}
            />
          ))}
        </FigureTiles>
        {rows.length === 0 ? (
          <EmptyState icon={searchIcon} title={t("noAgents")} description={t("noAgentsAbout")} />
        ) : (
          <Table
            label={t("agents")}
            columns={columns(Date.parse(now), timeZone)}
            rows={rows.slice(0, mostShown)}
            link={({ agent }) => history(agent)}
            scrolls
          />
        )}
        {rows.length > mostShown && <p className="muted">{t("more", { count: rows.length - mostShown })}</p>}
      </>
    );
  };
  return (
    <>
      <StaleBanner result={loaded} />
      <Report filters={filters}>
        <WhenLoaded result={loaded}>{content}</WhenLoaded>
      </Report>
    </>
  );
}
