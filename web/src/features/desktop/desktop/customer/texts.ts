import { defineTexts } from "../../../../shared/text";

export const t = defineTexts({
  edit: "Edit",
  newCustomer: "New customer",
  newCustomerHint: "This conversation will be linked to the new record.",
  created: "Created and linked {name}",
  nameMissing: "Enter the customer's name.",
  wrongCustomer: "Wrong customer?",
  correct: "Correct the customer",
  correctHint: "This conversation leaves the journey and history of {name}, and moves to the customer that you choose.",
  removeLink: "Remove the link",
} as const);
