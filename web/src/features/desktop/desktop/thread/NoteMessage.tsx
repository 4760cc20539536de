import type { Note } from "../../../../shared/api/generated";
import { Bubble } from "../../../../shared/conversation";
import { useDesktop } from "../state/context";
import { t } from "../texts";

/** An internal note, or talk between consulting agents. The customer sees neither. */
export function NoteMessage({ note: { kind, author, time, text }, isGrouped }: { note: Note; isGrouped: boolean }) {
  const isMine = author.id === useDesktop().me;
  const name = isMine ? t("you") : author.name;
  return <Bubble from={kind} author={name} isMine={isMine} time={time} isGrouped={isGrouped} text={text} />;
}
