import { defineTexts } from "../text";

export const t = defineTexts({
  goTo: "Go to {area}",

  outdated: "The server is busy, so parts of this page are out of date. They will update by themselves.",
  unreadable: "Some records were left out on this page because their stored data is damaged. Tell your administrator.",
  reconnecting: "Connection lost. Reconnecting… Your drafts are safe.",
  degraded:
    "The database is unavailable. Text in open web chats still works, and you can accept, transfer and end. " +
    "Files, notes, bots, new chats, email and other channels wait. Your drafts are safe. Stay signed in.",
  offline: "Routing is unavailable. Work resumes as soon as it returns, and your drafts are safe.",
  retryNow: "Retry now",

  notFoundTitle: "Page not found",
  notFoundDescription: "The address may be mistyped, or what it pointed to may have been deleted.",
  noAccessTitle: "You do not have access to this page",
  noAccessDescription: "Ask an administrator for a role that includes it.",
  noAreasTitle: "There is nothing here for your roles yet",
  noAreasDescription: "You are signed in, but none of your roles includes a screen. Ask an administrator for one.",
  goHome: "Go to the start page",
  crashTitle: "This page ran into a problem",
  crashDescription: "Reload to continue. If it happens again, tell your administrator.",
  reload: "Reload",

  passwordLength: "Use {minimum} to {maximum} characters.",
} as const);
