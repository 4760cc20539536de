import exportIcon from "icons/download.svg";
import emptyIcon from "icons/list-check.svg";
import clearIcon from "icons/x-lg.svg";
import { basePath, useLoad, useSession } from "../../../../shared/api";
import type { CampaignAttempt } from "../../../../shared/api/generated";
import { readLists } from "../../../../shared/editing";
import { fromSearch, useQueryParameter, useSearch, withSearch } from "../../../../shared/router";
import { Button, EmptyState, LinkButton, PeriodPicker, PolledPages, Table, usePeriod } from "../../../../shared/ui";
import { channels } from "../documents";
import { Filter, resultOptions } from "../Filter";
import { t } from "../texts";
import { attemptColumns, type Names, sources } from "./columns";

const path = "/campaign-attempts";

/** The attempts of `only` one campaign, or of all campaigns and the API in a period. */
export function Attempts({ only }: { only?: string }) {
  const readsInteractions = useSession().permissions.includes("reports.read");
  const { period, setPeriod, range } = usePeriod();
  const [, setContact] = useQueryParameter("contact");
  const { campaign, list, channel, mode, agent, result, contact } = fromSearch(useSearch());
  const chosen = {
    ...(only ? { campaign: only } : { campaign, list, channel, mode, ...range }),
    agent,
    result,
    contact,
  };
  const filters = Object.fromEntries(Object.entries(chosen).filter(([, value]) => value));
  const { data: names = {} } = useLoad(
    (signal) => readLists<Names>(["campaigns", "contact-lists", "agents", "wrap-up-codes"], signal),
    [],
  );
  const empty = <EmptyState icon={emptyIcon} title={t("noAttempts")} description={t("noAttemptsHint")} />;
  return (
    <>
      <div className="campaigns-bar">
        {!only && (
          <>
            <PeriodPicker value={period} onChange={setPeriod} />
            <Filter name="campaign" label={t("campaign")} all={t("allCampaigns")} options={names.campaigns} />
            <Filter name="list" label={t("list")} all={t("allLists")} options={names["contact-lists"]} />
            <Filter
              name="channel"
              label={t("channel")}
              all={t("allChannels")}
              options={channels.map((id) => ({ id, name: t(`channel.${id}`) }))}
            />
            <Filter
              name="mode"
              label={t("mode")}
              all={t("allModes")}
              options={sources.map((id) => ({ id, name: t(`mode.${id}`) }))}
            />
          </>
        )}
        <Filter name="result" label={t("result")} all={t("allResults")} options={resultOptions} />
        {(names.agents || agent) && (
          <Filter name="agent" label={t("agent")} all={t("allAgents")} options={names.agents} />
        )}
        {contact && (
          <Button icon={clearIcon} onClick={() => setContact("")}>
            {t("onlyContact", { contact })}
          </Button>
        )}
        <span className="campaigns-bar-end">
          <LinkButton external icon={exportIcon} to={withSearch(`${basePath}${path}/export`, filters)}>
            {t("exportAttempts")}
          </LinkButton>
        </span>
      </div>
      <PolledPages<CampaignAttempt> path={path} filters={filters} pauseMs={3000} empty={empty}>
        {(rows) => (
          <Table
            label={t("attempts")}
            columns={attemptColumns(rows, names, { namesCampaign: !only, readsInteractions })}
            rows={rows}
            scrolls
          />
        )}
      </PolledPages>
    </>
  );
}
