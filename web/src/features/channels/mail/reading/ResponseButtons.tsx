import forwardIcon from "icons/forward.svg";
import replyIcon from "icons/reply.svg";
import replyAllIcon from "icons/reply-all.svg";
import { useContext } from "react";
import { flushSync } from "react-dom";
import { ReadingContext, type ReplyDraft } from "../../../../shared/channels";
import { IconButton, toastError } from "../../../../shared/ui";
import { type Action, actions } from "../composer/responding";
import { openComposer } from "../composer/size";
import { t } from "../texts";

const icons: Record<Action, string> = { reply: replyIcon, replyAll: replyAllIcon, forward: forwardIcon };

type Change = (draft: ReplyDraft) => Partial<ReplyDraft>;

interface ResponseButtonsProps {
  conversation: string;
  changeFor: (action: Action) => Change | Promise<Change>;
}

/** Reply, Reply all and Forward, for a reader who can write. */
export function ResponseButtons({ conversation, changeFor }: ResponseButtonsProps) {
  const changeReply = useContext(ReadingContext)?.changeReply;
  if (!changeReply) return null;
  const respond = async (action: Action) => {
    const change = await changeFor(action);
    flushSync(() => changeReply(change));
    openComposer(conversation, action === "forward");
  };
  return (
    <>
      {actions.map((action) => (
        <IconButton
          key={action}
          size="small"
          icon={icons[action]}
          label={t(`action.${action}`)}
          onClick={() => respond(action).catch(toastError)}
        />
      ))}
    </>
  );
}
