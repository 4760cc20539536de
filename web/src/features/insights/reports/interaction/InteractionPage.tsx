import { useState } from "react";
import { api, hasStatus, useLoad } from "../../../../shared/api";
import type { Explanation, InteractionDetail } from "../../../../shared/api/generated";
import { Facts, HoldBanner } from "../../../../shared/conversation";
import { Recordings } from "../../../../shared/recordings";
import { useQueryParameter } from "../../../../shared/router";
import { NotFoundPage } from "../../../../shared/shell";
import { formatDateTime } from "../../../../shared/text";
import {
  ErrorState,
  FigureTile,
  FigureTiles,
  localTimeZone,
  Page,
  Section,
  Tabs,
  TimeZoneSelect,
  WhenLoaded,
} from "../../../../shared/ui";
import { CallFacts } from "../calls/CallFacts";
import { CallTimeline } from "../calls/CallTimeline";
import { useReports } from "../context";
import { cellText, definitionOf, formatMetric, isMetric } from "../model/columns";
import { zoneOf } from "../model/query";
import { ParticipantData } from "./ParticipantData";
import { QualityLinks } from "./QualityLinks";
import { Receipts } from "./Receipts";
import { Segments, Timeline } from "./Timeline";
import { Transcript } from "./Transcript";
import { t } from "./texts";
import { useNames } from "./useNames";
import "./Interaction.css";

const tabs = (["timeline", "transcript", "receipts"] as const).map((id) => ({ id, label: t(id) }));
const tiles = ["durationSeconds", "waitSeconds", "handleSeconds", "transfers"];

export function InteractionPage({ id }: { id: string }) {
  const [chosenZone, setZone] = useQueryParameter("timeZone");
  const timeZone = zoneOf({ timeZone: chosenZone || localTimeZone });
  const detail = useLoad((signal) => api.get("/reports/interactions/{id}", { path: { id }, signal }), [id]);
  if (hasStatus(detail.error, 404)) return <NotFoundPage />;
  const start = detail.data?.timeline[0]?.time;
  return (
    <Page
      title={start ? formatDateTime(start, timeZone) : id}
      parent={{ label: t("interactions"), to: "/reports/interactions" }}
    >
      <WhenLoaded result={detail}>
        {(data) => <Detail detail={data} timeZone={timeZone} onZone={setZone} reload={detail.reload} />}
      </WhenLoaded>
    </Page>
  );
}

function Detail({
  detail,
  timeZone,
  onZone,
  reload,
}: {
  detail: InteractionDetail;
  timeZone: string;
  onZone: (zone: string) => void;
  reload: () => void;
}) {
  const [chosenTab, setTab] = useQueryParameter("tab");
  const tab = tabs.find(({ id }) => id === chosenTab)?.id ?? "timeline";
  const dimensions = useReports().views.find(({ id }) => id === "interactions")?.dimensions ?? [];
  const { columns, interactions, segments } = detail;
  const phone = useLoad(
    (signal) => api.get("/conversations/{id}/calls", { path: { id: detail.id }, signal }),
    [detail.id],
  );
  const calls = phone.data?.calls ?? [];
  const agents = useNames(calls.length > 0 ? dimensions : [], "agent");
  const userName = (id: string) => segments.find(({ agent }) => agent === id)?.agentName ?? agents(id) ?? id;
  const [reloads, setReloads] = useState(0);
  const reloadCopies = () => {
    reload();
    setReloads((count) => count + 1);
  };
  const total = (id: string) => {
    const values = interactions.flatMap(({ numbers }) => numbers[id] ?? []);
    return values.length > 0 ? values.reduce((sum, value) => sum + value) : null;
  };
  return (
    <div className="reports-body stack">
      <HoldBanner id={detail.id} />
      <FigureTiles>
        {columns
          .filter(({ id }) => tiles.includes(id))
          .map((column) => (
            <FigureTile
              key={column.id}
              label={column.title}
              hint={definitionOf(column)}
              value={total(column.id)}
              format={(value) => formatMetric(column, value)}
            />
          ))}
      </FigureTiles>
      {phone.error !== undefined && !hasStatus(phone.error, 403, 404, 410) && (
        <ErrorState error={phone.error} onRetry={phone.reload} />
      )}
      {calls.length > 0 && <Recordings conversation={detail.id} timeZone={timeZone} />}
      {calls.map((call) => (
        <CallTimeline key={call.id} call={call} userName={userName} timeZone={timeZone} />
      ))}
      {segments.length > 0 && <Segments segments={segments} timeZone={timeZone} />}
      <div className="reports-interaction">
        <div className="reports-card">
          <Tabs label={t("history")} tabs={tabs} selected={tab} onSelect={setTab}>
            <div className="reports-body">
              {tab === "timeline" && <Timeline events={detail.timeline} timeZone={timeZone} />}
              {tab === "transcript" && (
                <Transcript
                  id={detail.id}
                  hasCalls={calls.length > 0}
                  agentName={userName}
                  timeZone={timeZone}
                  onRedacted={reloadCopies}
                />
              )}
              {tab === "receipts" && (
                <Receipts
                  receipts={detail.receipts as Explanation[] | undefined}
                  segments={segments}
                  dimensions={dimensions}
                  timeZone={timeZone}
                />
              )}
            </div>
          </Tabs>
        </div>
        <div className="stack">
          <QualityLinks id={detail.id} />
          {phone.data && <CallFacts {...phone.data} userName={userName} />}
          {interactions.map((row, index) => (
            <Section
              key={row.texts.startedAt}
              title={interactions.length > 1 ? t("numbered", { number: index + 1 }) : t("details")}
            >
              <Facts
                facts={columns
                  .filter((column) => !isMetric(column) && row.texts[column.id])
                  .map((column) => [column.title, cellText(row, column, dimensions, timeZone)])}
              />
            </Section>
          ))}
          <ParticipantData key={reloads} id={detail.id} />
          <TimeZoneSelect value={timeZone} onChange={onZone} />
        </div>
      </div>
    </div>
  );
}
