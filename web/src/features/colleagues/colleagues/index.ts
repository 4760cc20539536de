import icon from "icons/person-lines-fill.svg";
import type { Area } from "../../../shared/shell";
import { ColleaguesPage } from "./ColleaguesPage";
import { ColleaguesProvider, UnheardBadge } from "./context";
import { paths } from "./paths";
import { t } from "./texts";

export const colleaguesArea: Area = {
  path: paths.directory,
  otherPaths: [paths.history],
  label: t("area"),
  icon,
  allows: ({ permissions }) => permissions.includes("directory.read"),
  startsFor: "businessUser",
  Page: ColleaguesPage,
  Provider: ColleaguesProvider,
  RailBadge: UnheardBadge,
};
