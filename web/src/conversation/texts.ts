import { defineTexts } from "../text";

export const t = defineTexts({
  "kind.note": "Internal note",
  "kind.consult": "Consult",
  sendNote: "Send note",
  download: "Download",
  unsafeLink: "This address is not safe to open",
  journey: "Journey",
  stillOpen: "Still open",
  attribute: "{name}: {text}",
  searchLabel: "Name, email, phone or customer ID",
  searchHint: "A part is enough. Accents, case and the format of a number do not matter.",
  unnamed: "Customer without a name",
  noCustomer: "No customer matches.",
  moreCustomers: "More customers match. Type more to narrow the search.",
  indexIncomplete: "The search index is not ready. A whole email address, phone number or ID is always found.",
  number: "Phone number",
  numberMissing: "Enter the number to call.",
  time: "Date and time",
  timeHint: "Within 30 days.",
  timeMissing: "Choose a date and a time.",
  timeZone: "Time zone",
} as const);
