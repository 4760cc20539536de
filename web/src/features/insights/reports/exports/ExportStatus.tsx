import type { ReportExport } from "../../../../shared/api/generated";
import { formatDate, formatNumber } from "../../../../shared/text";
import { Badge, ProgressBar } from "../../../../shared/ui";
import { isUnfinished } from "./files";
import { t } from "./texts";

/** An export's progress, or how it ended. */
export function ExportStatus({ file }: { file: ReportExport }) {
  const { name, state, rowsWritten, rowCount } = file;
  if (isUnfinished(file)) {
    return (
      <div className="exports-cell">
        <ProgressBar label={t("progressOf", { name })} value={rowCount ? rowsWritten / rowCount : undefined} />
        <small>
          {rowCount
            ? t("progress", { written: formatNumber(rowsWritten), total: formatNumber(rowCount) })
            : t(`state.${state}`)}
        </small>
      </div>
    );
  }
  const reason = state === "erased" ? t("erasedReason") : file.error;
  const note = state === "ready" ? t("keptUntil", { date: formatDate(file.expiresAt) }) : reason;
  return (
    <div className="exports-cell">
      <Badge tone={state === "ready" ? "success" : state === "failed" ? "danger" : "neutral"}>
        {t(`state.${state}`)}
      </Badge>
      {note && <small>{note}</small>}
    </div>
  );
}
