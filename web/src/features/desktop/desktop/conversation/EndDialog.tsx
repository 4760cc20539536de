import { useRef } from "react";
import { errorMessage, useAction } from "../../../../shared/api";
import { Banner, Button, ConfirmDialog, Dialog } from "../../../../shared/ui";
import { t as channelText } from "../channel/texts";
import { titleOf } from "../model/identity";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t } from "../texts";
import { commandsFor } from "./commands";
import { NoReplyWarning } from "./NoReplyWarning";
import { ReplyPreview, useUnsentReply } from "./ReplyPreview";

/** Confirms the end of a conversation, and asks what to do with an unsent reply. */
export function EndDialog({ work, onClose }: { work: Work; onClose: () => void }) {
  const desktop = useDesktop();
  const commands = commandsFor(desktop, work);
  const reply = useUnsentReply(work);
  const isCancelled = useRef(false);
  const cancel = () => {
    isCancelled.current = true;
    onClose();
  };
  const end = useAction(async (sendsReply: boolean) => {
    if (sendsReply) await commands.sendReply();
    if (isCancelled.current) return;
    await commands.end();
    if (!sendsReply && !isCancelled.current) desktop.unsent.discardReplies(work);
    onClose();
  });
  const title = titleOf(work.data);
  const description = work.data.channel ? channelText("endHint", { title }) : t("endHint", { title });
  const dialog = { title: t("endQuestion"), description, onClose: cancel };
  if (!reply) {
    return (
      <ConfirmDialog {...dialog} confirmLabel={t("command.end")} onConfirm={commands.end}>
        <NoReplyWarning work={work} />
      </ConfirmDialog>
    );
  }
  // Neither choice can be undone, so a habitual Enter makes neither.
  const footer = (
    <>
      <Button data-autofocus onClick={cancel}>
        {t("cancel")}
      </Button>
      <Button aria-disabled={end.busy} onClick={() => end.run(false)}>
        {t("endWithoutSending")}
      </Button>
      {reply.canSend && (
        <Button variant="primary" busy={end.busy} onClick={() => end.run(true)}>
          {t("sendAndEnd")}
        </Button>
      )}
    </>
  );
  return (
    <Dialog {...dialog} footer={footer}>
      <div className="stack">
        <ReplyPreview reply={reply} />
        {end.error !== undefined && <Banner tone="danger">{errorMessage(end.error)}</Banner>}
      </div>
    </Dialog>
  );
}
