import { useState } from "react";
import { formatList } from "../../../../shared/text";
import { Banner } from "../../../../shared/ui";
import { planReply } from "../channel/replying";
import { joinLines } from "../model/unsent";
import { type Work, writableKinds } from "../model/work";
import { useDesktop } from "../state/context";
import { t } from "../texts";

interface UnsentReply {
  text: string;
  files: string[];
  isPublic: boolean;
  canSend: boolean;
}

/**
 * Returns the draft and the refused replies as they were when a dialog opened, so that sending them does not change its
 * buttons.
 */
export function useUnsentReply(work: Work): UnsentReply | undefined {
  const { drafts, outbox } = useDesktop();
  return useState(() => {
    const { reply, attachments, uploads, options } = drafts.of(work.id).get();
    const refused = outbox.refusedReplies(work.id);
    const text = joinLines(...refused.map((entry) => entry.text), reply.trim());
    const files = [...refused.flatMap((entry) => entry.attachments), ...attachments, ...uploads].map(
      ({ name }) => name,
    );
    const isPublic = !!work.data.channel && planReply(work.data.channel, options).isPublic;
    const canSend = refused.length === 0 && writableKinds(work).includes("reply");
    return text || files.length > 0 ? { text, files, isPublic, canSend } : undefined;
  })[0];
}

export function ReplyPreview({ reply: { text, files, isPublic } }: { reply: UnsentReply }) {
  return (
    <>
      <Banner tone="warning">{t(isPublic ? "publicReplyNotSent" : "replyNotSent")}</Banner>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the text. */}
      <div className="reply-preview" tabIndex={0}>
        <p dir="auto">{text}</p>
        {files.length > 0 && <p>{t("prefixed", { prefix: t("attachedFiles"), text: formatList(files) })}</p>}
      </div>
    </>
  );
}
