import icon from "icons/signpost-split.svg";
import type { Area } from "../../../shared/shell";
import { t } from "./texts";
import { WhatIfPage } from "./WhatIfPage";

export const whatIfArea: Area = {
  path: "/what-if",
  label: t("area"),
  icon,
  allows: ({ permissions }) => permissions.includes("whatIf.run"),
  Page: WhatIfPage,
};
