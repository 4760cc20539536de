import { api, errorMessage, useAction } from "../../../../shared/api";
import type { Attachment, ConversationMail, Message, OutgoingMail } from "../../../../shared/api/generated";
import { type ChannelComposerProps, withEarlierReply } from "../../../../shared/channels";
import { useLatest } from "../../../../shared/state";
import { Banner, Button } from "../../../../shared/ui";
import { t } from "../texts";
import { useSentMail } from "../useMail";
import { openComposer } from "./size";

interface Returned {
  reason: string;
  mail: OutgoingMail;
  text: string;
  files: readonly Attachment[];
  /** The earlier conversation in which the mail was written. */
  returnedFrom?: string;
}

/** Offers a rejected or undeliverable mail for editing. */
export function ReturnedMail(props: ChannelComposerProps) {
  const { conversation, messages, draft, onChange } = props;
  const { data } = useSentMail(props);
  const written = messages.filter(({ from }) => from === "agent");
  const returned = data && (openRejection(data, written, conversation) ?? failure(data, written.at(-1)));
  const latestDraft = useLatest(() => draft);
  const edit = useAction(async ({ mail, text, files, returnedFrom }: Returned) => {
    const request = { path: { id: conversation }, query: { number: mail.number, returnedFrom } };
    const html = mail.isFormatted ? (await api.get("/conversations/{id}/sent-mail", request)).html : undefined;
    const { cc, bcc, ...heading } = mail.heading;
    const copies = {
      cc: cc.length || heading.action === "replyAll" ? cc : undefined,
      bcc: bcc.length ? bcc : undefined,
    };
    const options = { inReplyTo: mail.inReplyTo, mail: { ...heading, ...copies, html } };
    onChange(withEarlierReply(latestDraft(), { reply: text, attachments: files, options }));
    openComposer(conversation);
  });
  if (!returned) return null;
  return (
    <Banner
      tone="warning"
      action={
        <Button size="small" busy={edit.busy} onClick={() => edit.run(returned)}>
          {t("editMail")}
        </Button>
      }
    >
      {returned.reason} {edit.error !== undefined && errorMessage(edit.error)}
    </Banner>
  );
}

/** Each mail that is written after a rejection settles one of them, oldest first. */
function openRejection({ reviews }: ConversationMail, written: Message[], conversation: string): Returned | undefined {
  const rejected = reviews.filter(({ state }) => state === "rejected").reverse();
  for (const { time } of written) {
    const settled = rejected.findIndex(({ decidedAt }) => Date.parse(decidedAt ?? "") < Date.parse(time));
    if (settled >= 0) rejected.splice(settled, 1);
  }
  const [review] = rejected;
  if (!review) return undefined;
  const reason = t("returned", { name: review.reviewerName ?? "", comment: review.comment ?? "" });
  const inReplyTo = review.conversation === conversation ? review.mail.inReplyTo : undefined;
  const returnedFrom = review.conversation === conversation ? undefined : review.conversation;
  return { ...review, reason, returnedFrom, mail: { ...review.mail, inReplyTo } };
}

function failure({ sent }: ConversationMail, last: Message | undefined): Returned | undefined {
  if (last?.delivery?.state !== "failed") return undefined;
  const mail = sent.find(({ number }) => number === last.number);
  return mail && { reason: t("undelivered"), mail, text: last.text, files: last.attachments };
}
