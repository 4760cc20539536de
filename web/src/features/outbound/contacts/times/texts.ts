import { defineTexts } from "../../../../shared/text";

export const t = defineTexts({
  hours: "Hours",
  hoursAbout: "In each contact's own time zone. Outside them, the contact waits.",
  none: "No contact",
  window: "Period",
  from: "From",
  to: "To",
  holidays: "Holidays",
  holidaysAbout: "Nobody is contacted on these dates.",
  date: "Date",
  zones: "Time zones by number",
  zonesAbout:
    "For contacts without a time zone. The longest prefix applies, and the time must be callable in all of its zones.",
  prefix: "Prefix",
  timeZones: "Time zones",
} as const);
