import { defineTexts } from "../../text";

export const t = defineTexts({
  bot: "Bot summary",
  agent: "Summary by {agent}",
  "reason.requested": "Asked for a person",
  "reason.notUnderstood": "Not understood by the bot",
  "reason.intent": "The request needs a person",
  "reason.failure": "The bot failed",
  "ending.completed": "Finished by the bot",
  "ending.abandoned": "The customer left",
  "ending.handedOver": "Handed over",
  noIntent: "The bot recognized no intent.",
  unfinished: "Not finished",
  reason: "Reason",
  resolution: "Resolution",
  edited: "Edited",
  fromModel: "Written by AI",
  extracted: "Quoted sentences",
} as const);
