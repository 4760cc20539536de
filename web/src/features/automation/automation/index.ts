import icon from "icons/diagram-3.svg";
import { sectionedArea } from "../../../shared/shell";
import { sections } from "./sections";
import { t } from "./texts";

export const automationArea = sectionedArea(
  { path: "/automation", label: t("area"), shortLabel: t("areaShort"), icon },
  sections,
);
