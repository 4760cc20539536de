import { defineTexts } from "../../text";

export const t = defineTexts({
  back: "Previous page",
  restart: "Start again",
  restartTitle: "Start the script again?",
  restartHint: "Its fields and results are cleared. Actions that have run are not undone.",
  choose: "Choose…",
  notStored: "This value is not stored.",
  done: "Done",
  unknown: "It is not known whether this action ran. Check in the other system before you repeat it.",
  repeat: "Run again",
  repeatTitle: "Run “{label}” again?",
  repeatHint: "It has been called in this conversation before. A second call can create a duplicate.",
  notSaved: "Your entries are not saved. {reason}",
  tryAgain: "Try again",
} as const);
