import { defineTexts } from "../../text";

export const t = defineTexts({
  action: "Redact…",
  titleOfMessage: "Redact this message",
  titleOfNote: "Redact this note",
  warning: "It is removed for everybody and for good, also from search and summaries. The audit log records this.",
  part: "What to remove",
  wholeWithFiles: "The whole message, with its files",
  onlyText: "Only the text",
  onlyFile: "Only the file {name}",
  confirm: "Redact",
  done: "Redacted",
  file: "Redacted file",
} as const);
