import type { Message } from "../../../../shared/api/generated";
import { isWritten } from "./conversationData";
import type { Work } from "./work";

/**
 * Whether the customer's last message has no reply. A forward or a failed message is none. Outside email, a last
 * "thank you" needs none once the agent has replied.
 */
export function lacksReply({ data: { conversation, transcript, channel }, segment }: Work): boolean {
  if (!conversation || !isWritten(conversation.mediaType)) return false;
  const isForward = ({ number }: Message) =>
    channel?.sent.some((sent) => sent.number === number && sent.options.mail?.action === "forward");
  const newestFirst = [...(transcript?.messages ?? [])].reverse();
  const asked = newestFirst.find(({ from }) => from === "customer");
  const reply = newestFirst.find(
    (each) => each.from === "agent" && each.delivery?.state !== "failed" && !isForward(each),
  );
  if (!asked || !reply) return !!asked;
  if (reply.number > asked.number) return false;
  const isOwnReply = !!segment?.connectedAt && Date.parse(reply.time) >= Date.parse(segment.connectedAt);
  return conversation.mediaType === "email" || !isOwnReply;
}
