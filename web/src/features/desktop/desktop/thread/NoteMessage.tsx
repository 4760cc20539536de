import type { Note } from "../../../../shared/api/generated";
import { Bubble } from "../../../../shared/conversation";
import type { ConversationData } from "../model/conversationData";
import { useDesktop } from "../state/context";
import { t } from "../texts";
import { MessageMenu } from "./MessageMenu";

/** An internal note, or talk between consulting agents. The customer sees neither. */
export function NoteMessage({ note, data, isGrouped }: { note: Note; data: ConversationData; isGrouped: boolean }) {
  const { kind, author, time, text } = note;
  const isMine = author.id === useDesktop().me;
  return (
    <Bubble
      from={kind}
      author={isMine ? t("you") : author.name}
      isMine={isMine}
      time={time}
      isGrouped={isGrouped}
      text={text}
      mentions={note.mentions}
      actions={<MessageMenu data={data} note={note} />}
    />
  );
}
