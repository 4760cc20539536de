import clockIcon from "icons/clock.svg";
import { connectionState, isDegraded } from "../../../../shared/api";
import { withEarlierReply } from "../../../../shared/channels";
import { Bubble } from "../../../../shared/conversation";
import { useStore } from "../../../../shared/state";
import { Button, Icon } from "../../../../shared/ui";
import { restoredOptions } from "../channel/replying";
import { needsDatabase, type Outgoing } from "../model/outgoing";
import { joinLines } from "../model/unsent";
import { useDesktop } from "../state/context";
import { t } from "../texts";

interface OutgoingMessageProps {
  entry: Outgoing;
  isGrouped: boolean;
  isFormatted?: boolean;
}

/** A reply or note that is being sent, or that failed. */
export function OutgoingMessage({ entry, isGrouped, isFormatted }: OutgoingMessageProps) {
  const { conversation, kind, text, attachments, createdAt, state, reason } = entry;
  const waitsForDatabase = useStore(isDegraded) && needsDatabase(entry);
  const isDelayed = useStore(connectionState) !== "live" || reason !== undefined || waitsForDatabase;
  const progress = (
    <>
      <Icon icon={clockIcon} size={11} /> {t(isDelayed ? "waitingToSend" : "sending")}
    </>
  );
  return (
    <Bubble
      from={kind === "reply" ? "agent" : kind}
      author={t("you")}
      isMine
      time={createdAt}
      isGrouped={isGrouped}
      text={text}
      isFormatted={isFormatted && kind === "reply"}
      files={{ conversation, attachments }}
      delivery={state === "sending" ? "sending" : "failed"}
      footer={state === "sending" ? progress : <Failure entry={entry} />}
    />
  );
}

/** A stalled entry may have arrived, so it is repeated under its key. A refused one goes back to the composer. */
function Failure({ entry }: { entry: Outgoing }) {
  const { outbox, drafts } = useDesktop();
  const { conversation, key, kind, text, state, reason = "" } = entry;
  const edit = () => {
    const draft = drafts.of(conversation).get();
    const attachments = [...entry.attachments, ...draft.attachments];
    const options = entry.options ? { options: restoredOptions(entry.options, draft) } : {};
    const restored = entry.options?.mail
      ? withEarlierReply(draft, { ...entry, reply: text })
      : { [kind]: joinLines(text, draft[kind]), attachments, ...options };
    drafts.update(conversation, { kind, ...restored });
    outbox.remove(key);
  };
  return (
    <>
      <span role="alert">{t(state === "stalled" ? "notConfirmed" : "refused", { reason })}</span>
      <Button size="small" onClick={state === "stalled" ? () => outbox.retry(entry) : edit}>
        {t(state === "stalled" ? "retry" : "edit")}
      </Button>
      <Button size="small" variant="ghost" onClick={() => outbox.remove(key)}>
        {t("discard")}
      </Button>
    </>
  );
}
