import { defineTexts } from "../text";

export const t = defineTexts({
  cancel: "Cancel",
  close: "Close",
  dismiss: "Dismiss",
  loading: "Loading",
  loadFailed: "This could not be loaded",
  tryAgain: "Try again",
  optional: "Optional",
  notifications: "Notifications",
  checkFields: "Check the highlighted fields.",
  noMatches: "Nothing matches. Try other words.",
  commandPalette: "Command palette",
  searchCommands: "Search commands",
  navigateHint: "Navigate",
  selectHint: "Select",
} as const);
