import icon from "icons/calendar3-week.svg";
import { sectionedArea } from "../../../shared/shell";
import { sections } from "./sections";
import { t } from "./texts";

export const workforceArea = sectionedArea(
  { path: "/workforce", label: t("area"), icon, startsFor: "planner" },
  sections,
);
