import icon from "icons/clock-history.svg";
import { recordsPath } from "../../../shared/history";
import type { Area } from "../../../shared/shell";
import { RecordPage } from "./RecordPage";
import { t } from "./texts";

export const recordsArea: Area = {
  path: recordsPath,
  label: t("conversation"),
  icon,
  isUnlisted: true,
  allows: ({ clusterRoles }) => clusterRoles.some((role) => ["admin", "supervisor", "agent"].includes(role)),
  Page: RecordPage,
};
