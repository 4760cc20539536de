import backlogIcon from "icons/bar-chart.svg";
import binIcon from "icons/inboxes.svg";
import listIcon from "icons/list-task.svg";
import type { AreaSection } from "../../../shared/shell";
import { captureSections } from "../capture";
import { Backlog } from "./backlog/Backlog";
import { Bins } from "./backlog/Bins";
import { TaskList } from "./list/TaskList";
import { listPath } from "./paths";
import { seesTasks, supervises } from "./rights";
import { t } from "./texts";

const ownSections: AreaSection[] = [
  { path: listPath(), title: t("taskList"), icon: listIcon, allows: seesTasks, Page: TaskList },
  { path: "/tasks/bins", title: t("workbins"), icon: binIcon, allows: seesTasks, Page: Bins },
  { path: "/tasks/backlog", title: t("backlog"), icon: backlogIcon, allows: supervises, Page: Backlog },
];

/** The tabs of the area. Each is drawn below the area's header. */
export const sections: readonly AreaSection[] = [...ownSections, ...captureSections];
