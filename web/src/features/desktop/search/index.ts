import icon from "icons/search.svg";
import type { Area } from "../../../shared/shell";
import { maySearch, searchPath } from "./found";
import { PaletteSearch } from "./PaletteSearch";
import { SearchPage } from "./SearchPage";
import { t } from "./texts";

export const searchArea: Area = {
  path: searchPath,
  label: t("area"),
  icon,
  allows: maySearch,
  Page: SearchPage,
  Provider: PaletteSearch,
};
