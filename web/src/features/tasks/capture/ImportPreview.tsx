import { api, errorMessage, hasStatus, useAction, useLoad } from "../../../shared/api";
import type { CapturePoint, CapturePreview, CapturePreviewRow, Routes } from "../../../shared/api/generated";
import { navigate } from "../../../shared/router";
import { Badge, Banner, Button, type Column, Section, Table, WhenLoaded } from "../../../shared/ui";
import { fieldLabel, valueText } from "../../../shared/workitem";
import { mistakeText, tones } from "./Outcome";
import { importPath } from "./points";
import { t } from "./texts";

export type Notation = NonNullable<Routes["post"]["/capture-points/{id}/preview"]["request"]["query"]>;

export interface ChosenFile {
  /** Also the import's idempotency key. */
  id: string;
  name: string;
  content: Blob;
}

export function ImportPreview({
  point,
  file,
  notation,
}: {
  point: CapturePoint;
  file: ChosenFile;
  notation: Notation;
}) {
  const request = { path: { id: point.id }, query: notation, body: file.content };
  const preview = useLoad(
    (signal) => api.post("/capture-points/{id}/preview", { ...request, signal }),
    [point.id, notation],
  );
  const start = useAction(async () => {
    const query = { ...notation, name: file.name };
    const { id } = await api.post("/capture-points/{id}/imports", { ...request, query, idempotencyKey: file.id });
    navigate(`${importPath}?import=${id}`);
  });
  if (hasStatus(preview.error, 422)) return <Banner tone="danger">{errorMessage(preview.error)}</Banner>;
  return (
    <Section title={t("preview")} description={t("previewAbout")}>
      <WhenLoaded result={preview}>
        {(data) => (
          <>
            <PreviewRows {...data} />
            {start.error !== undefined && <Banner tone="danger">{errorMessage(start.error)}</Banner>}
            <div className="capture-buttons">
              <Button variant="primary" busy={start.busy} onClick={() => start.run()}>
                {t("startImport", { count: data.total })}
              </Button>
            </div>
          </>
        )}
      </WhenLoaded>
    </Section>
  );
}

function resultOf({ state, errors }: CapturePreviewRow) {
  if (errors.length > 0) return <p className="ui-field-error capture-mistakes">{errors.map(mistakeText).join("\n")}</p>;
  return state === "pending" ? (
    <Badge tone="success">{t("ready")}</Badge>
  ) : (
    <Badge tone={tones[state]}>{t(state)}</Badge>
  );
}

function PreviewRows({ columns, rows }: CapturePreview) {
  const ignored = columns.filter(({ fields }) => fields.length === 0).map(({ column }) => column);
  const fields = [...new Set(columns.flatMap((column) => column.fields))];
  const shown: Column<CapturePreviewRow>[] = [
    { header: t("line"), cell: ({ line }) => line },
    { header: t("result"), cell: resultOf },
    ...fields.map((field) => ({
      id: field,
      header: fieldLabel(field),
      cell: ({ values }: CapturePreviewRow) => valueText(values.find((each) => each.field === field)?.value ?? ""),
    })),
  ];
  return (
    <>
      {ignored.length > 0 && <Banner tone="warning">{t("ignored", { columns: ignored.join(", ") })}</Banner>}
      {!fields.includes("externalTag") && <Banner tone="warning">{t("noTags")}</Banner>}
      <Table label={t("preview")} columns={shown} rows={rows.map((row) => ({ ...row, id: `${row.line}` }))} scrolls />
    </>
  );
}
