import { defineTexts } from "../text";

export const t = defineTexts({
  conversation: "Customer conversation",
  transcript: "Transcript",
  customer: "Customer",
  automatic: "Automatic message",
  stillOpen: "Still open",
  noMessages: "This conversation has no messages or notes.",
  showEarlier: "Show earlier messages",
  wrapUpNote: "Wrap-up",
  noAccess: "You have no access to this conversation",
  noAccessHint:
    "It is in another division, was deleted, or has not been shared with you. A colleague can mention you in a note.",
  notePlaceholder: "Add an internal note",
  readOrigin: "Read the conversation",
  openPage: "Open as a page",
  openInDesktop: "Open in the desktop",
  unverified: "Unverified",
  channel: "Channel",
  subject: "Subject",
  queue: "Queue",
  agents: "Agents",
  outcome: "Outcome",
  started: "Started",
  ended: "Ended",
} as const);
