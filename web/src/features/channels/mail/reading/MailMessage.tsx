import type { MailReview } from "../../../../shared/api/generated";
import type { ChannelMessageProps } from "../../../../shared/channels";
import { Badge } from "../../../../shared/ui";
import { t } from "../texts";
import { useSentMail } from "../useMail";
import { SentMail } from "./MailCard";
import { ReceivedMail } from "./ReceivedMail";

/** A message as a mail. It stays a plain bubble until its headers are known. */
export function MailMessage(props: ChannelMessageProps) {
  const { message, received, children } = props;
  const sent = useSentMail(props).data?.sent.find(({ number }) => number === message.number);
  if (received) return <ReceivedMail received={received} text={message.text} />;
  if (sent && message.from === "agent") return <SentMail mail={sent} text={message.text} />;
  return <>{children}</>;
}

/** A mail's review, and its delivery state once it may leave. */
export function MailStatus(props: ChannelMessageProps) {
  const review = useSentMail(props).data?.reviews.find(
    ({ conversation, mail }) => conversation === props.conversation && mail.number === props.message.number,
  );
  const isHeld = review?.state === "pending" && props.message.delivery?.state !== "failed";
  return (
    <>
      {review && <ReviewState review={review} />}
      {!isHeld && review?.state !== "rejected" && props.children}
    </>
  );
}

export function ReviewState({ review: { state, reviewerName, comment } }: { review: MailReview }) {
  if (state === "pending") return <Badge tone="warning">{t("state.pending")}</Badge>;
  return (
    <>
      <Badge tone={state === "approved" ? "success" : "danger"}>
        {t(`decided.${state}`, { name: reviewerName ?? "" })}
      </Badge>
      {comment && <span>{comment}</span>}
    </>
  );
}
