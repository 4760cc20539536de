import { serverNow, useSession } from "../../../../shared/api";
import type { LearningAssignment } from "../../../../shared/api/generated";
import { formatDate, formatDay, formatPercent } from "../../../../shared/text";
import { Badge, calendarDay, localTimeZone, PolledPages } from "../../../../shared/ui";
import { Item } from "../parts";
import { learningPath } from "../paths";
import { t } from "./texts";

export function isOverdue({ due, completedAt }: Pick<LearningAssignment, "due" | "completedAt">): boolean {
  return !completedAt && !!due && due < calendarDay(serverNow(), localTimeZone);
}

export function describeDeadline({ due, completedAt }: LearningAssignment): string {
  if (completedAt) return t("completedOn", { date: formatDate(completedAt) });
  return due ? t("dueOn", { date: formatDay(due) }) : t("noDueDate");
}

const byDeadline = (a: LearningAssignment, b: LearningAssignment) => (a.due ?? "9999").localeCompare(b.due ?? "9999");

export function OwnAssignments({ isOpen }: { isOpen: boolean }) {
  const item = (assignment: LearningAssignment) => {
    const { id, moduleName, score } = assignment;
    const result = typeof score === "number" && t("scored", { score: formatPercent(score) });
    return (
      <Item key={id} title={moduleName} to={`${learningPath}/${id}`} lines={[describeDeadline(assignment), result]}>
        {isOverdue(assignment) && <Badge tone="danger">{t("overdue")}</Badge>}
      </Item>
    );
  };
  return (
    <PolledPages<LearningAssignment>
      path="/learning-assignments"
      filters={{ agent: useSession().user.id, open: String(isOpen) }}
      empty={<p className="muted">{t(isOpen ? "nothingToDo" : "nothingCompleted")}</p>}
    >
      {(items) => <ul className="activity-items">{(isOpen ? [...items].sort(byDeadline) : items).map(item)}</ul>}
    </PolledPages>
  );
}
