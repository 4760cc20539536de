import type { WorkSchedule } from "../../../../shared/api/generated";
import { Badge } from "../../../../shared/ui";
import { t } from "./texts";

export const hasUnpublishedChanges = ({ publishedAt, publishedRevision, revision }: WorkSchedule) =>
  !!publishedAt && publishedRevision !== revision;

export function replayState({ checkedRevision, revision }: WorkSchedule): "none" | "current" | "outdated" {
  if (typeof checkedRevision !== "number") return "none";
  return checkedRevision === revision ? "current" : "outdated";
}

export function StateBadge({ schedule }: { schedule: WorkSchedule }) {
  if (schedule.step) return <Badge tone="accent">{t("running", { percent: schedule.percent })}</Badge>;
  if (hasUnpublishedChanges(schedule)) return <Badge tone="warning">{t("changed")}</Badge>;
  if (schedule.publishedAt) return <Badge tone="success">{t("published")}</Badge>;
  return schedule.error ? <Badge tone="danger">{t("failed")}</Badge> : <Badge>{t("draft")}</Badge>;
}
