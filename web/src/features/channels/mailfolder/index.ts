import icon from "icons/envelope-slash.svg";
import type { Area } from "../../../shared/shell";
import { FilteredMailPage } from "./FilteredMailPage";
import { t } from "./texts";

export const filteredMailArea: Area = {
  path: "/filtered-mail",
  label: t("title"),
  shortLabel: t("shortTitle"),
  icon,
  allows: ({ permissions }) => permissions.includes("mail.filtered"),
  Page: FilteredMailPage,
};
