import copyIcon from "icons/clipboard.svg";
import type { ComponentType } from "react";
import type { Message, Note } from "../../../../shared/api/generated";
import { toast, toastError } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { t } from "../texts";

/** Has either a message or a note. */
export interface MessageTarget {
  data: ConversationData;
  message?: Message;
  note?: Note;
}

/** An entry of a message's menu. It either runs at once or opens a dialog. */
export interface MessageAction {
  label: string;
  icon: string;
  danger?: boolean;
  applies: (target: MessageTarget, permissions: readonly string[]) => boolean;
  run?: (target: MessageTarget) => void;
  Dialog?: ComponentType<MessageTarget & { onClose: () => void }>;
}

const textOf = ({ message, note }: MessageTarget) => (message ?? note)?.text ?? "";

export const copyText: MessageAction = {
  label: t("copyText"),
  icon: copyIcon,
  // Pages on plain HTTP have no clipboard.
  applies: (target) => isSecureContext && textOf(target) !== "",
  run: (target) => navigator.clipboard.writeText(textOf(target)).then(() => toast(t("copied")), toastError),
};
