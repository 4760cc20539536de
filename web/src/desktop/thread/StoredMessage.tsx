import sentIcon from "icons/check2.svg";
import readIcon from "icons/check2-all.svg";
import type { Message } from "../../api/generated";
import { Icon } from "../../ui";
import { type ConversationData, nameOf } from "../model/conversationData";
import { titleOf } from "../model/identity";
import { useDesktop } from "../state/context";
import { t } from "../texts";
import { Bubble } from "./Bubble";

interface StoredMessageProps {
  message: Message;
  data: ConversationData;
  isGrouped: boolean;
  isLastReply: boolean;
}

/** A message of the transcript: from the customer, from an agent, or automatic. */
export function StoredMessage({ message, data, isGrouped, isLastReply }: StoredMessageProps) {
  const { from, agent, number, time, text, attachments } = message;
  const isMine = agent === useDesktop().me;
  const agentName = isMine ? t("you") : agent && nameOf(data.names, "agents", agent);
  const delivery = number <= (data.marks?.customer ?? 0) ? "read" : "sent";
  return (
    <Bubble
      from={from}
      author={from === "customer" ? titleOf(data) : agentName || t("automaticMessage")}
      isMine={isMine}
      time={time}
      isGrouped={isGrouped}
      text={text}
      files={{ conversation: data.id, attachments }}
      delivery={from === "agent" ? delivery : undefined}
      footer={
        isLastReply && (
          <>
            <Icon icon={delivery === "read" ? readIcon : sentIcon} /> {t(delivery)}
          </>
        )
      }
    />
  );
}
