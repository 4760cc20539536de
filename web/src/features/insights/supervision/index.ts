import icon from "icons/broadcast.svg";
import type { Area } from "../../../shared/shell";
import { LivePage } from "./LivePage";
import { t } from "./texts";

export const liveArea: Area = {
  path: "/live",
  label: t("live"),
  icon,
  allows: ({ permissions }) => permissions.includes("live.read"),
  startsFor: "supervisor",
  Page: LivePage,
};
