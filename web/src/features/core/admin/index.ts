import icon from "icons/sliders.svg";
import type { Area } from "../../../shared/shell";
import { AdminPage } from "./AdminPage";
import { t } from "./texts";

export const adminArea: Area = {
  path: "/admin",
  label: t("area"),
  shortLabel: t("areaShort"),
  icon,
  allows: ({ permissions, clusterRoles }) =>
    clusterRoles.some((role) => ["admin", "supervisor", "rulesAuthor"].includes(role)) ||
    permissions.some(
      (permission) =>
        permission.endsWith(".manage") ||
        ["audit.read", "conversations.searchAudit", "consents.review"].includes(permission),
    ),
  startsFor: "admin",
  Page: AdminPage,
};
