import pointIcon from "icons/box-arrow-in-right.svg";
import importIcon from "icons/upload.svg";
import { api, useLoad, usePolled, useSession } from "../../../shared/api";
import type { CaptureImport } from "../../../shared/api/generated";
import { newId } from "../../../shared/editing";
import { useQueryParameter } from "../../../shared/router";
import { formatDateTime, formatNumber } from "../../../shared/text";
import { type Column, EmptyState, LinkButton, Section, Table, WhenLoaded } from "../../../shared/ui";
import { ImportForm } from "./ImportForm";
import { ImportResults } from "./ImportResults";
import { importPath, pointKind, readPoints } from "./points";
import { t } from "./texts";

const columns: Column<CaptureImport>[] = [
  { header: t("file"), cell: ({ name }) => name },
  { header: t("point"), cell: (row) => row.capturePoint, secondary: true },
  { header: t("author"), cell: (row) => row.author, secondary: true },
  { header: t("received"), cell: (row) => formatDateTime(row.receivedAt), secondary: true },
  { header: t("rows"), cell: (row) => formatNumber(row.total), numeric: true },
  ...(["created", "failed", "pending"] as const).map((state) => ({
    header: t(state),
    cell: ({ counts }: CaptureImport) => formatNumber(counts[state] ?? 0),
    numeric: true,
  })),
];

export function ImportPage() {
  const [id] = useQueryParameter("import");
  return <div className="capture-tab">{id ? <ImportResults key={id} id={id} /> : <NewImport />}</div>;
}

function NewImport() {
  const points = useLoad(readPoints, []);
  const [chosen] = useQueryParameter("capturePoint");
  const create = pointKind.canManage(useSession()) && (
    <LinkButton to={`${pointKind.path}/${newId}`}>{t("newPoint")}</LinkButton>
  );
  return (
    <WhenLoaded result={points}>
      {(all) => {
        const point = all.find(({ id }) => id === chosen) ?? all[0];
        if (!point)
          return <EmptyState icon={pointIcon} title={t("noPoints")} description={t("noPointsHint")} action={create} />;
        return (
          <div className="capture-import">
            <ImportForm points={all} point={point} />
            <RecentImports />
          </div>
        );
      }}
    </WhenLoaded>
  );
}

function RecentImports() {
  const imports = usePolled((signal) => api.get("/capture-imports", { query: { limit: 20 }, signal }), [], 10_000);
  return (
    <Section title={t("imports")}>
      <WhenLoaded result={imports}>
        {({ items }) =>
          items.length > 0 ? (
            <Table
              label={t("imports")}
              columns={columns}
              rows={items}
              link={({ id }) => `${importPath}?import=${id}`}
              scrolls
            />
          ) : (
            <EmptyState icon={importIcon} title={t("noImports")} description={t("noImportsHint")} />
          )
        }
      </WhenLoaded>
    </Section>
  );
}
