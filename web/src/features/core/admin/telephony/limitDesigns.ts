import type { Design } from "../kinds/design";
import { t as adminText } from "../texts";
import { namesIn, namesOf } from "./cells";
import { t } from "./texts";

const listed = (value: unknown) => [value].flat().join(", ");

const callLimits: Design = {
  columns: () => [
    { header: t("divisions"), cell: ({ divisions }) => listed(divisions) || t("all") },
    { header: t("limit.countries"), wide: true, cell: ({ countries }) => listed(countries) || t("all") },
    {
      header: t("limit.premium"),
      secondary: true,
      cell: ({ allowsPremiumRate }) => t(allowsPremiumRate ? "limit.allowed" : "limit.refused"),
    },
  ],
  hints: { countries: { items: { title: t("limit.country") } } },
  sections: [
    { title: adminText("general"), fields: ["name", "divisions"] },
    { title: t("limit.destinations"), fields: ["allowsPremiumRate", "countries"] },
    {
      title: t("limit.volume"),
      description: t("limit.volumeAbout"),
      fields: ["callsPerHour", "callsAbroadPerHour", "callsAbroadAtOnce", "minutesAbroad"],
    },
  ],
};

const emergencyLocations: Design = {
  readForList: namesOf("users"),
  columns: (snapshot) => [
    { header: t("address"), wide: true, secondary: true, cell: ({ address }) => String(address) },
    { header: t("emergency.numbers"), cell: ({ numbers }) => listed(numbers) },
    { header: t("emergency.callerId"), cell: ({ callerId }) => String(callerId) },
    {
      header: t("emergency.alerted"),
      secondary: true,
      cell: ({ alertedUsers }) => namesIn(snapshot, "users", alertedUsers).join(", "),
    },
  ],
  hints: {
    numbers: { items: { title: t("number") } },
    trunks: { "x-widget": "rows", items: { title: t("trunk") } },
    divisions: { items: { title: t("emergency.division") } },
    users: { "x-widget": "chips" },
    alertedUsers: { "x-widget": "chips" },
  },
  sections: [
    { title: adminText("general"), fields: ["name", "address"] },
    { title: t("emergency.call"), fields: ["numbers", "callerId", "trunks"] },
    { title: t("emergency.people"), fields: ["users", "divisions", "alertedUsers"] },
  ],
};

export const limitDesigns: Record<string, Design> = {
  "call-limits": callLimits,
  "emergency-locations": emergencyLocations,
};
