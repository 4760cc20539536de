import icon from "icons/funnel.svg";
import type { Area } from "../../../shared/shell";
import { JourneysPage } from "./JourneysPage";
import { t } from "./texts";

export const journeysArea: Area = {
  path: "/journeys",
  label: t("area"),
  icon,
  allows: ({ permissions }) => permissions.includes("journeys.read"),
  Page: JourneysPage,
};
