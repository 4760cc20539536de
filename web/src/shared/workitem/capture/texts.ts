import { defineTexts } from "../../text";

export const t = defineTexts({
  steps: "Look-ups and tables",
  lookup: "Look-up",
  table: "Table",
  applied: "Applied",
  noMatch: "No match",
  skipped: "Skipped",
  failed: "Failed",
  skippedWhy: "The task has no value to look up.",
  attempts: { one: "{milliseconds} ms", other: "{count} attempts, {milliseconds} ms" },
  version: "Version {version}",
  rows: { one: "Version {version}, row {rows}", other: "Version {version}, rows {rows}" },
  capturedBy: "Classified by the capture point {point}",
  degraded: "A look-up or table failed when this task was captured, so its case data or priority may be incomplete.",
  slaSeconds: "SLA in seconds",
  slaDeadline: "SLA deadline",
} as const);
