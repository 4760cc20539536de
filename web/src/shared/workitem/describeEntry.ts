import type { WorkItemHistoryEntry, Worktype } from "../api/generated";
import { formatDateTime, formatList, labelOf } from "../text";
import { definitionsOf, labelFor } from "./caseValues";
import { t } from "./texts";

const plainTypes = ["atRisk", "breached", "dueSoon", "due", "expired", "completed", "cancelled"] as const;
const escalations = ["setPriority", "addPriority", "moveToQueue", "moveToWorkbin", "alert"] as const;

/** Returns an entry of the history in words. */
export function describeEntry(entry: WorkItemHistoryEntry, worktype: Worktype | undefined): string {
  const from = entry.from ?? "";
  switch (entry.type) {
    case "created":
      return t("event.created", { name: entry.workbinName ?? entry.workbin ?? entry.queueName ?? entry.queue ?? "" });
    case "statusChanged":
      return t("event.statusChanged", { from, to: entry.status ?? "" });
    case "reprioritised":
      return t("event.reprioritised", { from, to: entry.priority ?? "" });
    case "escalated":
      return t(`escalated.${escalations.find((each) => each === entry.action) ?? "other"}`);
    case "changed": {
      // A new status has an entry of its own, and pausing implies holding.
      const fields = entry.fields?.filter(
        (name, _, all) => name !== "status" && !(name === "handling" && all.includes("paused")),
      );
      return (fields ?? []).map((field) => describeChange(field, entry, worktype)).join(" · ");
    }
    default: {
      const type = plainTypes.find((each) => each === entry.type);
      return type ? t(`event.${type}`) : labelOf(entry.type);
    }
  }
}

function describeChange(field: string, entry: WorkItemHistoryEntry, worktype: Worktype | undefined): string {
  switch (field) {
    case "assignee":
    case "workbin": {
      const name = entry[`${field}Name`] ?? entry[field];
      return name ? t(`set.${field}`, { name }) : t(`cleared.${field}`);
    }
    case "reservedFor":
      return t("set.reservedFor", { name: entry.reservedForName ?? entry.reservedFor ?? "" });
    case "queue":
      return t("set.queue", { name: entry.queueName ?? entry.queue ?? "" });
    case "priority":
      return t("set.priority", { priority: entry.priority ?? "" });
    case "dueDate":
      return entry.dueDate ? t("set.dueDate", { time: formatDateTime(entry.dueDate) }) : t("cleared.dueDate");
    case "paused":
      return t(entry.paused ? "paused" : "resumed");
    case "handling":
      return t(entry.handling === "parked" || entry.handling === "held" ? entry.handling : "resumed");
    case "attributes": {
      const names = entry.attributes ?? [];
      const changed = definitionsOf(worktype, names).filter(({ name }) => names.includes(name));
      return t("set.other", { name: formatList(changed.map(labelFor)) });
    }
    default:
      return t("set.other", { name: field === "slaSeconds" ? t("sla") : labelOf(field) });
  }
}
