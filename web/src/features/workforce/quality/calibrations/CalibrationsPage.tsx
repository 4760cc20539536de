import icon from "icons/sliders.svg";
import type { CalibrationSummary } from "../../../../shared/api/generated";
import { matchPath, usePath } from "../../../../shared/router";
import { formatDate } from "../../../../shared/text";
import { Badge, type Column, EmptyState, Page, PolledPages, Table } from "../../../../shared/ui";
import { Comparison } from "./Comparison";
import { t } from "./texts";

const columns: Column<CalibrationSummary>[] = [
  { header: t("agent"), cell: (row) => row.agentName },
  { header: t("form"), cell: (row) => row.formName, secondary: true },
  { header: t("assignedAt"), cell: (row) => formatDate(row.assignedAt) },
  {
    header: t("handedIn"),
    cell: ({ completed, evaluators }) => (
      <Badge tone={completed === evaluators ? "success" : "neutral"}>
        {t("progress", { completed, count: evaluators })}
      </Badge>
    ),
  },
];

export function CalibrationsPage() {
  const id = matchPath("/quality/calibrations/{id}", usePath())?.id;
  if (id) return <Comparison id={id} />;
  return (
    <Page title={t("calibrations")}>
      <PolledPages<CalibrationSummary>
        path="/calibrations"
        empty={<EmptyState icon={icon} title={t("empty")} description={t("emptyHint")} />}
      >
        {(rows) => (
          <Table
            label={t("calibrations")}
            columns={columns}
            rows={rows}
            link={(row) => `/quality/calibrations/${row.id}`}
          />
        )}
      </PolledPages>
    </Page>
  );
}
