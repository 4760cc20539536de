import emptyIcon from "icons/person-check.svg";
import { api, largestPage, useList, usePolled } from "../../../shared/api";
import type { ContinuityReportRow, ContinuitySession } from "../../../shared/api/generated";
import { formatNumber } from "../../../shared/text";
import { type Column, EmptyState, mediumOf, Table, WhenLoaded } from "../../../shared/ui";
import { useFilters, viewPath } from "./filters";
import { nameIn, useCanSupervise } from "./model";
import { t } from "./texts";

/** These reports read every customer with an open interaction. */
const refreshMs = 10_000;

const sharedColumns: Column<Pick<ContinuitySession, "state" | "reactive">>[] = [
  { header: t("state"), cell: ({ state }) => t(`state.${state}`) },
  { header: t("returning"), hint: t("returningHint"), cell: ({ reactive }) => t(reactive ? "yes" : "no") },
];

/** The open interactions of identified customers, and the treatments that apply to them. */
export function ContinuityView() {
  const { queue } = useFilters();
  const canSupervise = useCanSupervise();
  const report = usePolled(
    (signal) => api.get("/statistics/continuity", { query: { queue }, signal }),
    [queue],
    refreshMs,
  );
  const columns: Column<ContinuityReportRow & { id: string }>[] = [
    { header: t("queue"), cell: (row) => row.interactionType },
    ...sharedColumns,
    { header: t("sessions"), numeric: true, cell: (row) => formatNumber(row.sessions) },
  ];
  return (
    <WhenLoaded result={report}>
      {({ items, complete }) =>
        items.length === 0 ? (
          <EmptyState icon={emptyIcon} title={t("noSessions")} description={t("emptyHint")} />
        ) : (
          <>
            <Table
              label={t("sessions")}
              columns={columns}
              rows={items.map((row, index) => ({ ...row, id: String(index) }))}
            />
            {!complete && <p className="live-note">{t("someSessions")}</p>}
            {canSupervise && (queue ? <FollowUp queue={queue} /> : <p className="live-note">{t("chooseQueue")}</p>)}
          </>
        )
      }
    </WhenLoaded>
  );
}

function FollowUp({ queue }: { queue: string }) {
  const query = { limit: largestPage };
  const sessions = usePolled(
    (signal) => api.get("/queues/{id}/sessions", { path: { id: queue }, query, signal }),
    [queue],
    refreshMs,
  );
  const treatments = useList("/treatments").data;
  const columns: Column<ContinuitySession & { id: string }>[] = [
    { header: t("interaction"), cell: (row) => mediumOf(row.mediaType).label },
    ...sharedColumns.map((column) => ({ ...column, secondary: true })),
    { header: t("lastTreatment"), cell: (row) => nameIn(treatments, row.lastTreatment) },
    { header: t("nextTreatment"), hint: t("nextTreatmentHint"), cell: (row) => nameIn(treatments, row.nextTreatment) },
  ];
  return (
    <WhenLoaded result={sessions}>
      {({ items, nextCursor }) => (
        <>
          <h2 className="live-subheading">{t("followUp")}</h2>
          <Table
            label={t("followUp")}
            columns={columns}
            rows={items.map((row) => ({ ...row, id: row.conversation }))}
            link={({ id }) => viewPath("continuity", { conversation: id })}
          />
          {nextCursor && <p className="live-note">{t("someSessions")}</p>}
        </>
      )}
    </WhenLoaded>
  );
}
