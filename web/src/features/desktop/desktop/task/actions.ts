import type { WorkItem } from "../../../../shared/api/generated";
import { allowedActions, type Work, type WorkAction } from "../model/work";

export type TaskAction = WorkAction | "pause" | "toBin" | "toQueue";

/** Returns a work item's buttons. With a worktype, pausing takes the place of holding. */
export function taskActions(work: Work, item: WorkItem): TaskAction[] {
  return allowedActions(work).flatMap((action): TaskAction[] => {
    if (action === "hold" && item.worktype) return [item.paused ? "resume" : "pause"];
    if (action === "unpark" && item.paused) return ["resume"];
    return action === "transfer" ? [action, item.workbin ? "toBin" : "toQueue"] : [action];
  });
}
