import { defineTexts } from "../../../shared/text";

export const t = defineTexts({
  alerts: "Alerts",
  openSuffix: "open",
  "tab.open": "Open",
  "tab.all": "All",
  "severity.info": "Information",
  "severity.warning": "Warning",
  "severity.critical": "Critical",
  acknowledge: "Acknowledge",
  acknowledgeAll: "Acknowledge all",
  acknowledged: "Acknowledged by {name}",
  resolved: "Resolved {time}",
  "empty.open": "No open alerts",
  "empty.all": "No alerts in the last 30 days",
  emptyHint: "Anything that needs your attention appears here, and the bell shows the count.",
  mentions: "Mentions",
  unreadMentions: "Mentions, {count} unread",
  new: "New",
  newest: "Newest alerts",
  older: "Older alerts",
} as const);
