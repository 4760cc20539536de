import downloadIcon from "icons/download.svg";
import type { ListImport, RefusedRow } from "../../../../shared/api/generated";
import { saveTextFile } from "../../../../shared/editing";
import { toCsv } from "../../../../shared/text";
import { Button, type Column, FigureTile, FigureTiles, Table } from "../../../../shared/ui";
import { t } from "./texts";

const columns: Column<RefusedRow>[] = [
  { header: t("line"), cell: ({ line }) => line },
  { header: t("reason"), cell: ({ reason }) => reason },
];

export function RefusedRows({ result: { problems, refused }, limit }: { result: ListImport; limit: number }) {
  const rows = problems.slice(0, limit).map((row) => ({ ...row, id: String(row.line) }));
  return (
    <>
      <div className="contacts-refused contacts-framed">
        <Table label={t("refusedRows")} columns={columns} rows={rows} />
      </div>
      {rows.length < refused && <p className="muted">{t("shownRows", { shown: rows.length, count: refused })}</p>}
    </>
  );
}

interface ImportReportProps {
  file: File;
  result: ListImport;
  /** False for a list whose import does not tell new rows from known ones. */
  countsUpdates?: boolean;
}

export function ImportReport({ file, result, countsUpdates = true }: ImportReportProps) {
  const { problems, refused } = result;
  const download = () => {
    const rows = [
      [t("line"), t("column"), t("reason")],
      ...problems.map(({ line, column, reason }) => [String(line), column ?? "", reason]),
    ];
    saveTextFile(`${file.name.replace(/\.\w+$/, "")}-refused.csv`, toCsv(rows));
  };
  return (
    <>
      <FigureTiles>
        <FigureTile label={t("added")} value={result.added} />
        {countsUpdates && <FigureTile label={t("updated")} value={result.updated} />}
        <FigureTile label={t("refused")} value={refused} />
      </FigureTiles>
      {refused > 0 && (
        <>
          <div className="row">
            <Button icon={downloadIcon} onClick={download}>
              {problems.length < refused ? t("downloadFirst", { count: problems.length }) : t("download")}
            </Button>
          </div>
          <RefusedRows result={result} limit={50} />
        </>
      )}
    </>
  );
}
