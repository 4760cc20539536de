import { defineTexts } from "../../../shared/text";

export const t = defineTexts({
  conversation: "Conversation",
  details: "Details",
  readOnly: "Read only",
  sharedWith: "Shared with",
} as const);
