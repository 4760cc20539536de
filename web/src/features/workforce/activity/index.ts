import icon from "icons/person-badge.svg";
import { sectionedArea } from "../../../shared/shell";
import { activityPath } from "./paths";
import { sections } from "./sections";
import { t } from "./texts";
import "./activity.css";

export const activityArea = sectionedArea({ path: activityPath, label: t("area"), icon }, sections);
