import type { ComponentType, ReactNode, Ref } from "react";
import type { Attachment, ConversationChannel, Message, ReceivedMessage, ReplyOptions } from "../api/generated";
import type { EditorHandle, EditorProps } from "../richtext";

export interface ChannelProps {
  conversation: string;
  /** In the desktop, a new object after each `channel` signal. */
  channel: ConversationChannel;
}

export interface ChannelMessageProps extends ChannelProps {
  message: Message;
  author: string;
  timeZone?: string;
  /** The facts of a customer's message. They can arrive a moment after the message. */
  received?: ReceivedMessage;
  /** The options of a reply. */
  sent?: ReplyOptions;
  /** The default content, for the component to wrap or to fall back on. */
  children: ReactNode;
}

/** The next reply. The browser saves it with every change, and sending clears it. */
export interface ReplyDraft {
  reply: string;
  attachments: readonly Attachment[];
  options?: ReplyOptions;
  /** The checksum of the content that the server last had, if the channel stores drafts there. */
  savedAs?: number;
  /** Whether the last change only copied the server's draft. */
  isCopy?: boolean;
}

export interface ChannelComposerProps extends ChannelProps {
  messages: readonly Message[];
  draft: ReplyDraft;
  onChange: (change: Partial<ReplyDraft>) => void;
  /** Whether the draft's last change came from another tab, which then also saves it. */
  isEditedElsewhere: () => boolean;
}

export interface ReplyEditorHandle {
  /** Makes the editor visible, and returns it. Returns null while its code loads. */
  reveal: () => EditorHandle | null;
}

export interface ReplyEditorProps extends ChannelComposerProps {
  settings: Pick<EditorProps, "label" | "placeholder" | "onKey" | "takesFocus" | "toolbarSlot">;
  /** Adds files to the draft, and returns those that were stored. */
  attach: (files: readonly File[]) => Promise<Attachment[]>;
  handle: Ref<ReplyEditorHandle>;
}

/** The parts that a feature adds for the accounts of one media type. */
export interface ChannelExtension {
  mediaType: string;
  /** Replaces a message's text bubble, in every transcript. */
  MessageBody?: ComponentType<ChannelMessageProps>;
  /** Whether `MessageBody` also shows the attachments. */
  drawsFiles?: boolean;
  /** Replaces a message's delivery state. */
  MessageStatus?: ComponentType<ChannelMessageProps>;
  /** Above the reply's text, while the Reply tab is selected. */
  ComposerFields?: ComponentType<ChannelComposerProps>;
  /** Hides and replaces the reply's plain text field, once it is shown. */
  ReplyEditor?: ComponentType<ReplyEditorProps>;
  /** Returns why the draft cannot be sent. */
  refusal?: (draft: ReplyDraft) => string | undefined;
  /** Deletes the server's copy of a draft that was sent or discarded outside the composer. */
  clearDraft?: (conversation: string) => void;
  /** Below the conversation's facts, beside the thread. */
  Details?: ComponentType<ChannelProps>;
  /** Below My work, for every agent. `conversations` are those of the media type that the agent is serving. */
  WorkPaneSection?: ComponentType<{ conversations: readonly string[] }>;
}

/** `main.tsx` fills this list, so that this folder imports no feature. */
export const installedExtensions: ChannelExtension[] = [];

export function extensionOf(channel: ConversationChannel | undefined): Partial<ChannelExtension> {
  return installedExtensions.find(({ mediaType }) => mediaType === channel?.account.mediaType) ?? {};
}
