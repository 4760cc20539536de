import { defineTexts } from "../text";

export const t = defineTexts({
  area: "Workforce",
  overview: "Overview",
  forecasts: "Forecasts",
  intraday: "Intraday",
  liveAdherence: "Live adherence",
  adherenceHistory: "Adherence history",
  configuration: "Configuration",
  businessUnit: "Business unit",
  noUnit: "No business units yet",
  noUnitAbout: "Forecasts and schedules belong to a business unit. The overview leads you through the setup.",
  openOverview: "Open the overview",
} as const);
