import type { ConversationChannel, Message } from "../api/generated";
import { Bubble, type BubbleProps } from "../conversation";
import { MessageCards, QuickReplies } from "../ui";
import { extensionOf } from "./extension";
import { PostBody } from "./PostBody";

interface TranscriptMessageProps
  extends Pick<BubbleProps, "author" | "isMine" | "timeZone" | "delivery" | "footer" | "actions"> {
  conversation: string;
  channel: ConversationChannel | undefined;
  message: Message;
  /** The loaded messages, which show the buttons that the customer has selected. */
  messages: readonly Message[];
  isGrouped?: boolean;
}

/** Whether replies are written in chat markup. Mail has its own formatting. */
export function hasChatMarkup(channel: ConversationChannel | undefined): boolean {
  return channel?.account.mediaType !== "email";
}

/** A stored message, drawn by its channel's renderer. */
export function TranscriptMessage({
  conversation,
  channel,
  message,
  messages,
  footer,
  isGrouped = false,
  ...frame
}: TranscriptMessageProps) {
  const { from, number, time, text, attachments, cards, quickReplies } = message;
  const { MessageBody = PostBody, MessageStatus, drawsFiles } = extensionOf(channel);
  const received = channel?.received.find((each) => each.number === number);
  const sent = channel?.sent.find((each) => each.number === number)?.options;
  const props = channel && {
    conversation,
    channel,
    message,
    received,
    sent,
    author: frame.author,
    timeZone: frame.timeZone,
  };
  const chosen = () => messages.flatMap(({ choice }) => (choice?.message === number ? [choice.payload] : []));
  return (
    <Bubble
      {...frame}
      from={from}
      time={time}
      text={text}
      isFormatted={from !== "customer" && hasChatMarkup(channel)}
      isGrouped={isGrouped}
      files={drawsFiles ? undefined : { conversation, attachments }}
      body={props && ((bubble) => <MessageBody {...props}>{bubble}</MessageBody>)}
      footer={props && MessageStatus ? <MessageStatus {...props}>{footer}</MessageStatus> : footer}
    >
      {cards && <MessageCards cards={cards} chosen={chosen()} />}
      {quickReplies && <QuickReplies replies={quickReplies} chosen={chosen()} />}
    </Bubble>
  );
}
