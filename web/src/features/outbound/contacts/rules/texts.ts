import { defineTexts } from "../../../../shared/text";

export const t = defineTexts({
  rules: "Rules",
  rulesAbout: "Every rule whose condition is true applies, in this order. The last one decides about a retry.",
  rule: "Rule",
  name: "Rule name",
  when: "When",
  "when.beforeAttempt": "Before an attempt",
  "when.afterAttempt": "After an attempt",
  "when.afterWrapUp": "After the wrap-up code",
  condition: "Condition",
  action: "Then",
  "action.skip": "Skip the contact",
  "action.preview": "Let an agent preview it",
  "action.retry": "Try again later",
  "action.finish": "Make no more attempts",
  "action.doNotContact": "Opt the contact out",
  "action.uncallable": "Make it uncallable",
  "action.addToList": "Add it to another list",
  minutes: "After minutes",
  list: "Contact list",
  conditions: "Writing conditions",
  conditionsAbout: "A condition is an expression over the columns of the campaign's list, and these values:",
  "value.count": "The contact's attempts in this campaign so far.",
  "value.result":
    "The last result: live, machine, noAnswer, busy, badNumber, abandoned, transferred, failed, sent, rejected and others.",
  "value.wrapUpCode": "The ID of the last wrap-up code.",
} as const);
