import icon from "icons/clipboard-check.svg";
import type { Area } from "../../../shared/shell";
import { sections } from "./sections";
import { TasksPage } from "./TasksPage";
import { t } from "./texts";

export const tasksArea: Area = {
  path: "/tasks",
  label: t("area"),
  icon,
  allows: (session) => sections.some(({ allows }) => allows(session)),
  Page: TasksPage,
};
