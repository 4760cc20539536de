import { defineTexts } from "../../../../shared/text";

export const t = defineTexts({
  actions: "Actions",
  whatItDoes: "What it does",
  action: "Action",
  type: "What to do",
  typeHint: "Transfer, snooze and end must come last.",
  textHint: "Placeholders: {placeholders}. The agent sees the filled text, and can change it, before the macro runs.",
  response: "Or a standard response",
  responseHint: "The macro follows later changes of the response.",
  agent: "Or an agent",
  minutes: "Minutes",
  "type.reply": "Send a reply",
  "type.insert": "Insert into the draft",
  "type.note": "Add a note",
  "type.addLabels": "Add labels",
  "type.removeLabels": "Remove labels",
  "type.transfer": "Transfer",
  "type.snooze": "Snooze",
  "type.end": "End the conversation",
  minuteCount: { one: "1 minute", other: "{count} minutes" },
} as const);
