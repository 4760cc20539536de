import pointIcon from "icons/box-arrow-in-right.svg";
import addIcon from "icons/plus-lg.svg";
import { useLoad, useSession } from "../../../shared/api";
import type { CapturePoint } from "../../../shared/api/generated";
import { newId } from "../../../shared/editing";
import { matchPath, usePath } from "../../../shared/router";
import { type Column, EmptyState, LinkButton, Page, Table, WhenLoaded } from "../../../shared/ui";
import { PointEditor } from "./PointEditor";
import { pointKind, readPoints } from "./points";
import { t } from "./texts";

const columns: Column<CapturePoint>[] = [
  { header: t("name"), cell: ({ name }) => name, sortBy: ({ name }) => name },
  { header: t("worktype"), cell: ({ worktype }) => worktype, sortBy: ({ worktype }) => worktype },
  { header: t("lookups"), cell: (row) => row.lookups?.map(({ action }) => action).join(", ") || "–", secondary: true },
  { header: t("tables"), cell: (row) => row.tables?.map(({ table }) => table).join(", ") || "–", secondary: true },
];

export function PointsPage() {
  const id = matchPath("/automation/capture-points/{id}", usePath())?.id;
  return id ? <PointEditor key={id} id={id} /> : <PointList />;
}

function PointList() {
  const points = useLoad(readPoints, []);
  const create = pointKind.canManage(useSession()) && (
    <LinkButton to={`${pointKind.path}/${newId}`} variant="primary" icon={addIcon}>
      {t("newPoint")}
    </LinkButton>
  );
  return (
    <Page title={t("points")} actions={create}>
      <WhenLoaded result={points}>
        {(rows) =>
          rows.length > 0 ? (
            <Table label={t("points")} columns={columns} rows={rows} link={({ id }) => `${pointKind.path}/${id}`} />
          ) : (
            <EmptyState icon={pointIcon} title={t("noPoints")} description={t("noPointsHint")} />
          )
        }
      </WhenLoaded>
    </Page>
  );
}
