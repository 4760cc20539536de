import icon from "icons/send.svg";
import { sectionedArea } from "../../../shared/shell";
import { sections } from "./sections";
import { t } from "./texts";

export const outboundArea = sectionedArea({ path: "/outbound", label: t("area"), icon }, sections);
