import type { Attachment, Message, Note } from "../../api/generated";

const placeholder = "[Redacted]";

/** Has either a message or a note. */
export interface RedactionTarget {
  conversation: string;
  message?: Pick<Message, "number" | "text"> & Partial<Pick<Message, "attachments">>;
  note?: Note;
  /** Whether the message is a line of a call's transcript, which the cluster does not store. */
  isSpoken?: boolean;
}

export const isRedactedText = (text: string) => text === placeholder;

/** Redacted files have no address of their own. */
export const fileKey = ({ url, redacted }: Attachment, index: number) => (redacted ? index : url);

/** Whether the user may redact, and the target has something left to remove. */
export function canRedact({ message, note }: Omit<RedactionTarget, "conversation">, permissions: readonly string[]) {
  const text = (message ?? note)?.text ?? "";
  const hasContent = (text !== "" && !isRedactedText(text)) || !!message?.attachments?.some((each) => !each.redacted);
  return hasContent && permissions.includes("messages.redact");
}
