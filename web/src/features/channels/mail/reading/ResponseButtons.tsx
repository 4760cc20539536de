import forwardIcon from "icons/forward.svg";
import replyIcon from "icons/reply.svg";
import replyAllIcon from "icons/reply-all.svg";
import { useContext } from "react";
import { flushSync } from "react-dom";
import { ReadingContext, type ReplyDraft } from "../../../../shared/channels";
import { Badge, IconButton } from "../../../../shared/ui";
import { type Action, actions } from "../composer/responding";
import { openComposer } from "../composer/size";
import { t } from "../texts";

const icons: Record<Action, string> = { reply: replyIcon, replyAll: replyAllIcon, forward: forwardIcon };

type Change = (draft: ReplyDraft) => Partial<ReplyDraft>;

interface ResponseButtonsProps {
  conversation: string;
  /** Of the mail's message. */
  number: number;
  changeFor: (action: Action) => Change;
}

/** Reply, Reply all and Forward, for a reader who can write. */
export function ResponseButtons({ conversation, number, changeFor }: ResponseButtonsProps) {
  const { changeReply, answered } = useContext(ReadingContext) ?? {};
  if (!changeReply) return null;
  const respond = (action: Action) => {
    flushSync(() => changeReply(changeFor(action)));
    openComposer(conversation, action === "forward");
  };
  return (
    <>
      {answered === number && <Badge tone="accent">{t("isAnswered")}</Badge>}
      {actions.map((action) => (
        <IconButton
          key={action}
          size="small"
          icon={icons[action]}
          label={t(`action.${action}`)}
          onClick={() => respond(action)}
        />
      ))}
    </>
  );
}
