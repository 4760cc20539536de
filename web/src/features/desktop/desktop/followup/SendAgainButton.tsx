import type { Message } from "../../../../shared/api/generated";
import { accountChannel } from "../../../../shared/channels";
import { useStore } from "../../../../shared/state";
import { Button } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { writableKinds } from "../model/work";
import { useDesktop } from "../state/context";
import { sendAgain } from "./actions";
import { t } from "./texts";

/** Repeats an agent's failed reply. It is absent once that is done, and while the agent cannot reply. */
export function SendAgainButton({ data, message }: { data: ConversationData; message: Message }) {
  const desktop = useDesktop();
  const outgoing = useStore(desktop.outbox.entries).filter(({ conversation }) => conversation === data.id);
  const later = data.transcript?.messages.filter(({ agent, number }) => agent && number > message.number) ?? [];
  const isRepeated = [...outgoing, ...later].some(({ text }) => text === message.text);
  // Without its options, a private reply could become public, or a forward go to the customer.
  const isKnown =
    !accountChannel(data.conversation) ||
    data.channel?.sent.some(({ number, options }) => number === message.number && options.visibility);
  const canReply = writableKinds(desktop.describe(data)).includes("reply");
  if (!message.agent || message.delivery?.state !== "failed" || isRepeated || !isKnown || !canReply) return null;
  return (
    <Button size="small" onClick={() => sendAgain(desktop, data, message)}>
      {t("sendAgain")}
    </Button>
  );
}
