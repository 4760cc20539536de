import icon from "icons/bell.svg";
import type { Area } from "../../../shared/shell";
import { AlertsPage } from "./AlertsPage";
import { OpenCount } from "./OpenCount";
import { t } from "./texts";

export { MentionsButton } from "./MentionsButton";

export const alertsArea: Area = {
  path: "/alerts",
  label: t("alerts"),
  icon,
  isAtFoot: true,
  allows: ({ permissions }) => permissions.length > 0,
  Page: AlertsPage,
  RailBadge: OpenCount,
};
