import reportsIcon from "icons/bar-chart.svg";
import type { Area } from "../../../shared/shell";
import { ReportsPage } from "./ReportsPage";
import { t } from "./texts";

export const reportsArea: Area = {
  path: "/reports",
  label: t("area"),
  icon: reportsIcon,
  allows: ({ permissions }) => permissions.includes("reports.read"),
  startsFor: "reporting",
  Page: ReportsPage,
};
