import type { MailHeading, MailOptions, OutgoingMail, ReceivedMessage } from "../../../../shared/api/generated";
import { type ReplyDraft, withHtml } from "../../../../shared/channels";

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

/** Forwards a sent mail, or writes again to its recipients. */
export function followingUp(
  draft: ReplyDraft,
  { number, inReplyTo, heading }: OutgoingMail,
  action: Action,
  received: readonly ReceivedMessage[],
) {
  if (action === "forward") return responding(draft, number, { action });
  const { to, cc, subject } = heading;
  // A forward's number can be that of a sent mail, which cannot be answered.
  const answered = received.find((each) => each.number === inReplyTo)?.number;
  return responding(draft, answered, { action: "reply", to, cc: action === "replyAll" ? cc : undefined, subject });
}
