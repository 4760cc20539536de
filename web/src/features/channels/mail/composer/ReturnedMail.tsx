import type { Attachment, ConversationMail, Message, OutgoingMail } from "../../../../shared/api/generated";
import type { ChannelComposerProps } from "../../../../shared/channels";
import { Banner, Button } from "../../../../shared/ui";
import { t } from "../texts";
import { useSentMail } from "../useMail";

interface Returned {
  reason: string;
  mail: OutgoingMail;
  text: string;
  files: readonly Attachment[];
}

/** Offers a rejected or undeliverable mail for editing. */
export function ReturnedMail(props: ChannelComposerProps) {
  const { conversation, messages, draft, onChange } = props;
  const { data } = useSentMail(props);
  const written = messages.filter(({ from }) => from === "agent");
  const returned = data && (openRejection(data, written, conversation) ?? failure(data, written.at(-1)));
  if (!returned) return null;
  const { reason, mail, text, files } = returned;
  const edit = () => {
    const { cc, bcc, ...heading } = mail.heading;
    const copies = {
      cc: cc.length || heading.action === "replyAll" ? cc : undefined,
      bcc: bcc.length ? bcc : undefined,
    };
    onChange({
      reply: draft.reply.includes(text) ? draft.reply : [text, draft.reply].filter(Boolean).join("\n\n"),
      attachments: [...files, ...draft.attachments.filter(({ url }) => !files.some((each) => each.url === url))],
      options: { inReplyTo: mail.inReplyTo, mail: { ...heading, ...copies } },
    });
  };
  return (
    <Banner
      tone="warning"
      action={
        <Button size="small" onClick={edit}>
          {t("editMail")}
        </Button>
      }
    >
      {reason}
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
  return { ...review, reason, mail: { ...review.mail, inReplyTo } };
}

function failure({ sent }: ConversationMail, last: Message | undefined): Returned | undefined {
  if (last?.delivery?.state !== "failed") return undefined;
  const mail = sent.find(({ number }) => number === last.number);
  return mail && { reason: t("undelivered"), mail, text: last.text, files: last.attachments };
}
