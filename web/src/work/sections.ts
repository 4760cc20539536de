import listIcon from "icons/list-task.svg";
import type { AreaSection } from "../shell";
import { TaskList } from "./list/TaskList";
import { t } from "./texts";

const ownSections: AreaSection[] = [
  {
    path: "/tasks",
    title: t("taskList"),
    icon: listIcon,
    allows: ({ clusterRoles }) => clusterRoles.some((role) => ["admin", "supervisor", "agent"].includes(role)),
    Page: TaskList,
  },
];

/** The tabs of the area. Each is drawn below the area's header. */
export const sections: readonly AreaSection[] = [...ownSections];
