import { defineTexts } from "../text";

export const t = defineTexts({
  directory: "Directory",
  search: "Search by name, department, title or skill",
  searchOrDial: "Search colleagues, or type a number",
  sources: "Where to search",
  noMatches: "No colleague matches.",
  more: "More colleagues match. Type more to narrow the list.",
  ringGroup: "Ring group",
  typedNumber: "Number or extension",
  noNumber: "No number",
  cannotCall: "{name} has no phone number or extension.",
  "presence.available": "Available",
  "presence.onCall": "On a call",
  "presence.inMeeting": "In a meeting",
  "presence.busy": "Busy",
  "presence.doNotDisturb": "Do not disturb",
  "presence.away": "Away",
  "presence.offline": "Offline",
  "presence.unknown": "Unknown",
  presenceOn: "{presence} on {system}",
} as const);
