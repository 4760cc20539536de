import { defineTexts } from "../../../shared/text";

export const t = defineTexts({
  area: "Automation",
  areaShort: "Automate",
} as const);
