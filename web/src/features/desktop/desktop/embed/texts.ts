import { defineTexts } from "../../../../shared/text";

export const t = defineTexts({
  title: "Tandem desktop",
  signIn: "Sign in",
  signInHint: "Signing in opens a small window.",
  sessionEnded: "Your session has ended. Sign in again to continue.",
  popupBlocked: "The browser blocked the window. Allow pop-ups for this site, then try again.",
  backToDesktop: "Back to the desktop",
  signOut: "Sign out",
  otherUser: "Sign in as another user",
  agentsOnly: "Only an agent can use the embedded desktop.",
  returnToFrame: "You are signed in. Close this window, and choose Sign in once more in your CRM.",
} as const);
