import icon from "icons/arrow-left-right.svg";
import { useState } from "react";
import { api, usePolled } from "../../../../shared/api";
import type { Shift, ShiftTrade } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { formatDay } from "../../../../shared/text";
import {
  Badge,
  Button,
  EmptyState,
  Page,
  Pager,
  StaleBanner,
  type Tone,
  toast,
  toastError,
  usePaging,
  WhenLoaded,
} from "../../../../shared/ui";
import { layoutOf } from "../schedules/editor/shifts";
import { formatTimes } from "../schedules/format";
import { Filter, type Team, useTeams } from "./parts";
import { ReasonDialog } from "./ReasonDialog";
import { t } from "./texts";

const tones: Record<ShiftTrade["state"], Tone> = {
  matched: "warning",
  offered: "accent",
  approved: "success",
  refused: "danger",
  cancelled: "neutral",
  expired: "neutral",
};
const states = Object.keys(tones) as ShiftTrade["state"][];

export function TradesPage() {
  const teams = useTeams();
  const [namedState] = useQueryParameter("state");
  const [team] = useQueryParameter("team");
  const filters = { state: states.find((each) => each === namedState), unit: team || undefined };
  const paging = usePaging(JSON.stringify(filters));
  const query = { ...filters, ...paging.query };
  const page = usePolled((signal) => api.get("/shift-trades", { query, signal }), [query], 15_000);
  return (
    <Page title={t("trades")}>
      <div className="requests-filters row">
        <Filter
          name="state"
          label={t("state")}
          all={t("allStates")}
          options={states.map((id) => ({ id, name: t(`trade.${id}`) }))}
        />
        <Filter name="team" label={t("team")} all={t("allTeams")} options={teams.data ?? []} />
      </div>
      <StaleBanner result={page} />
      <WhenLoaded result={teams}>
        {(all) => (
          <WhenLoaded result={page}>
            {({ items }) =>
              items.length === 0 ? (
                <EmptyState
                  icon={icon}
                  title={t("noTrades")}
                  description={t(namedState || team ? "changeFilters" : "noTradesAbout")}
                />
              ) : (
                <ul className="requests-list" aria-label={t("trades")}>
                  {items.map((trade) => (
                    <TradeItem
                      key={trade.id}
                      trade={trade}
                      team={all.find(({ id }) => id === trade.managementUnit)}
                      onChange={page.reload}
                    />
                  ))}
                </ul>
              )
            }
          </WhenLoaded>
        )}
      </WhenLoaded>
      <Pager paging={paging} next={page.data?.nextCursor} />
    </Page>
  );
}

function TradeItem({ trade, team, onChange }: { trade: ShiftTrade; team?: Team; onChange: () => void }) {
  const { agentName, partnerName, offered, returned, state, reasons, note, decidedBy } = trade;
  const [isRefusing, setRefusing] = useState(false);
  const path = { id: String(trade.id) };
  const describe = (shift: Shift) =>
    `${formatDay(shift.date)}, ${formatTimes(layoutOf(shift), team?.business?.timeZone ?? "UTC")}`;
  const gives = t(partnerName ? "gives" : "offers", { name: agentName, shift: describe(offered) });
  const approve = () =>
    api
      .post("/shift-trades/{id}/approve", { path })
      .then(() => toast(t("tradeApproved")), toastError)
      .then(onChange);
  return (
    <li>
      <div>
        <strong>{partnerName ? t("pair", { first: agentName, second: partnerName }) : agentName}</strong>
        <p className="muted">{team?.name}</p>
      </div>
      <div>
        <p>{gives}</p>
        {partnerName && (
          <p>
            {returned
              ? t("gives", { name: partnerName, shift: describe(returned) })
              : t("onlyTakes", { name: partnerName })}
          </p>
        )}
        {note && <p className="muted">{t("quoted", { note })}</p>}
        {reasons.map((reason) => (
          <p key={reason} className={state === "matched" ? "requests-objection" : "muted"}>
            {reason}
          </p>
        ))}
      </div>
      <div>
        <Badge tone={tones[state]}>{t(`trade.${state}`)}</Badge>
        {(decidedBy || state === "approved") && (
          <p className="muted">{decidedBy ? t("by", { name: decidedBy }) : t("automatically")}</p>
        )}
      </div>
      <div className="requests-actions row">
        {state === "matched" && (
          <Button size="small" onClick={approve}>
            {t("approve")}
          </Button>
        )}
        {(state === "matched" || state === "offered") && (
          <Button size="small" onClick={() => setRefusing(true)}>
            {t("refuse")}
          </Button>
        )}
      </div>
      {isRefusing && (
        <ReasonDialog
          title={t("refuseTitle")}
          description={gives}
          submitLabel={t("refuse")}
          onSubmit={(reason) => api.post("/shift-trades/{id}/refuse", { path, body: { reason } }).then(onChange)}
          onClose={() => setRefusing(false)}
        />
      )}
    </li>
  );
}
