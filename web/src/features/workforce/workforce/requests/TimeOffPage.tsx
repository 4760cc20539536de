import icon from "icons/calendar-x.svg";
import addIcon from "icons/plus-lg.svg";
import clearIcon from "icons/x-lg.svg";
import { useState } from "react";
import { api, useLoad, usePolled, useSession } from "../../../../shared/api";
import type { TimeOffRequest, WorkforceActivity } from "../../../../shared/api/generated";
import { readAll } from "../../../../shared/editing";
import { navigate, usePath, useQueryParameter, withSearch } from "../../../../shared/router";
import { asDate, formatDay } from "../../../../shared/text";
import { Button, EmptyState, Page, Pager, Select, StaleBanner, usePaging, WhenLoaded } from "../../../../shared/ui";
import { Options } from "../Options";
import { Fullness } from "./Fullness";
import { Filter, type Team, useTeamOverview, useTeams } from "./parts";
import { TimeOffDialog } from "./TimeOffDialog";
import { TimeOffItem, timeOffStates } from "./TimeOffItem";
import { t } from "./texts";

export function TimeOffPage() {
  const teams = useTeams();
  return teams.data ? (
    <Requests teams={teams.data} />
  ) : (
    <Page title={t("timeOff")}>
      <WhenLoaded result={teams}>{() => null}</WhenLoaded>
    </Page>
  );
}

function Requests({ teams }: { teams: Team[] }) {
  const path = usePath();
  const mayAdd = useSession().permissions.includes("timeOff.edit");
  const [namedTeam] = useQueryParameter("team");
  const [namedState] = useQueryParameter("state");
  const [agent] = useQueryParameter("agent");
  const [namedDate, setDate] = useQueryParameter("date");
  const team = teams.length === 1 ? teams[0] : teams.find(({ id }) => id === namedTeam);
  const overview = useTeamOverview(team).data;
  const codes = useLoad((signal) => readAll<WorkforceActivity>("activities", signal), []).data;
  const [state, date] = [timeOffStates.find((each) => each === namedState), asDate(namedDate)];
  const filters = { state, date, unit: team?.id, agent: agent || undefined };
  const paging = usePaging(JSON.stringify(filters));
  const query = { ...filters, ...paging.query };
  const page = usePolled((signal) => api.get("/time-off-requests", { query, signal }), [query], 15_000);
  const [edited, setEdited] = useState<{ request?: TimeOffRequest }>();
  const [changes, setChanges] = useState(0);
  const changed = () => {
    page.reload();
    setChanges((count) => count + 1);
  };
  // The agent and the day belong to the previous management unit.
  const chooseTeam = (id: string) => navigate(withSearch(path, { team: id, state }), { replace: true });

  const add = mayAdd && (
    <Button variant="primary" icon={addIcon} disabled={teams.length === 0} onClick={() => setEdited({})}>
      {t("addTimeOff")}
    </Button>
  );
  return (
    <Page title={t("timeOff")} actions={add}>
      <div className="requests-filters row">
        <Filter
          name="state"
          label={t("state")}
          all={t("allStates")}
          options={timeOffStates.map((id) => ({ id, name: t(`timeOff.${id}`) }))}
        />
        {teams.length > 1 && (
          <Select aria-label={t("team")} value={team?.id ?? ""} onChange={({ target }) => chooseTeam(target.value)}>
            <option value="">{t("allTeams")}</option>
            <Options options={teams} />
          </Select>
        )}
        {overview && <Filter name="agent" label={t("agent")} all={t("allAgents")} options={overview.agents} />}
        {date && (
          <Button icon={clearIcon} aria-label={t("clearDay", { day: formatDay(date) })} onClick={() => setDate("")}>
            {formatDay(date)}
          </Button>
        )}
        {!team && teams.length > 1 && <span className="muted">{t("chooseTeam")}</span>}
      </div>
      {team && overview && (
        <Fullness team={team.id} overview={overview} date={date} changes={changes} onPick={setDate} />
      )}
      <StaleBanner result={page} />
      <WhenLoaded result={page}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState
              icon={icon}
              title={t("noRequests")}
              description={t(state || date || agent ? "changeFilters" : "noRequestsAbout")}
            />
          ) : (
            <ul className="requests-list" aria-label={t("requests")}>
              {items.map((request) => (
                <TimeOffItem
                  key={request.id}
                  request={request}
                  teams={teams}
                  codes={codes}
                  onEdit={() => setEdited({ request })}
                  onChange={changed}
                />
              ))}
            </ul>
          )
        }
      </WhenLoaded>
      <Pager paging={paging} next={page.data?.nextCursor} />
      {edited && (
        <TimeOffDialog
          request={edited.request}
          teams={teams}
          defaults={{ team: team?.id, agent, date }}
          onSaved={changed}
          onClose={() => setEdited(undefined)}
        />
      )}
    </Page>
  );
}
