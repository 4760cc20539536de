import { defineTexts } from "./catalogue";

const t = defineTexts({
  noMatch: "The bot could not tell what the customer wants.",
  silence: "The customer said nothing that the bot could hear.",
  choicesRejected: "The customer meant none of the bot's suggestions.",
  answerRejected: "The customer said that the bot's answer did not help.",
  invalidAnswer: "The bot could not use the customer's answers.",
  valueUnknown: "The customer did not know a value that the bot asked for.",
  valueRefused: "The customer did not want to give a value that the bot asked for.",
  notConfirmed: "The customer neither confirmed nor declined.",
  changeAfterwards: "The customer wants to change or undo a task that the bot had finished.",
} as const);

/** Says why a bot gave a conversation up. */
export const describeCause = (cause: Parameters<typeof t>[0]) => t(cause);
