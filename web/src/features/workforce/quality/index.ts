import icon from "icons/patch-check.svg";
import { sectionedArea } from "../../../shared/shell";
import { sections } from "./sections";
import { t } from "./texts";

export const qualityArea = sectionedArea({ path: "/quality", label: t("area"), icon }, sections);
