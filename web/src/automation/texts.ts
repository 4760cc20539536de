import { defineTexts } from "../text";

export const t = defineTexts({
  area: "Automation",
  areaShort: "Automate",
} as const);
