import pdfIcon from "icons/file-earmark-pdf.svg";
import xlsxIcon from "icons/file-earmark-spreadsheet.svg";
import csvIcon from "icons/file-earmark-text.svg";
import { api, basePath } from "../../../../shared/api";
import type { NewReportExport, ReportExport } from "../../../../shared/api/generated";

export const exportsPath = "/reports/exports";
export const formats = ["csv", "xlsx", "pdf"] as const;
export const formatIcons = { csv: csvIcon, xlsx: xlsxIcon, pdf: pdfIcon };
export const nameLimit = 120;

export const isUnfinished = ({ state }: ReportExport) => state === "queued" || state === "running";

export function startExport({ name, format, query }: NewReportExport): Promise<ReportExport> {
  return api.post("/report-exports", { body: { name, format, query } });
}

export function cancelExport({ id }: ReportExport): Promise<ReportExport> {
  return api.post("/report-exports/{id}/cancel", { path: { id } });
}

/** Lets the browser stream the file to its disk. A link cannot show why it was refused, so HEAD checks that first. */
export async function download({ id }: ReportExport): Promise<void> {
  const href = `${basePath}/report-exports/${id}/file`;
  const { ok } = await fetch(href, { method: "HEAD" });
  // The response to HEAD has no body. This request throws the reason.
  if (!ok) await api.get("/report-exports/{id}/file", { path: { id } });
  Object.assign(document.createElement("a"), { href, download: "" }).click();
}
