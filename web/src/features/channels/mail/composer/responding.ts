import type { Attachment, MailHeading, MailOptions, OutgoingMail } from "../../../../shared/api/generated";
import { type ReplyDraft, replyHtml, withHtml } from "../../../../shared/channels";
import { htmlOfText } from "../../../../shared/richtext";
import { formatDateTime } from "../../../../shared/text";
import { t } from "../texts";

export type Action = MailHeading["action"];
export const actions: Action[] = ["reply", "replyAll", "forward"];

/** Points the draft at a mail. It keeps its content, and starts from the recipients and subject of the action. */
export function responding(
  { options }: ReplyDraft,
  inReplyTo: number | null | undefined,
  mail: Partial<MailOptions>,
): Partial<ReplyDraft> {
  return { options: withHtml({ ...options, inReplyTo, mail }, options?.mail?.html ?? undefined) };
}

/** Writes again to the recipients of a sent mail. */
export function followingUp(draft: ReplyDraft, { inReplyTo, heading }: OutgoingMail, action: Action) {
  const { to, cc, subject } = heading;
  return responding(draft, inReplyTo, { action: "reply", to, cc: action === "replyAll" ? cc : undefined, subject });
}

interface SentContent {
  sender: string;
  time: string;
  text: string;
  html?: string | null;
  attachments: readonly Attachment[];
}

/** Puts a sent mail below the draft's content, as a new mail: the server stores only received mail as an original. */
export function forwarding(draft: ReplyDraft, mail: OutgoingMail, sent: SentContent): Partial<ReplyDraft> {
  const { subject, to } = mail.heading;
  const fields = { from: sent.sender, date: formatDateTime(sent.time), subject, to: to.join(", ") };
  const lines = (["from", "date", "subject", "to"] as const).map((name) => `${t(name)}: ${fields[name]}`);
  const heading = ["", t("forwardedHeading"), ...lines, ""].join("\n");
  const html = (replyHtml(draft) || htmlOfText(" ")) + htmlOfText(heading) + (sent.html ?? htmlOfText(sent.text));
  const added = sent.attachments.filter(
    ({ url, redacted }) => !redacted && !draft.attachments.some((each) => each.url === url),
  );
  return {
    reply: [draft.reply, heading, sent.text].join("\n"),
    attachments: [...draft.attachments, ...added],
    options: withHtml({ inReplyTo: mail.inReplyTo, mail: { to: [], subject: `Fwd: ${subject}` } }, html),
  };
}
