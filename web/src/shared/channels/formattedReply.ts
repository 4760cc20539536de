// A mail's draft has its content twice: as text in `reply`, and as HTML in its options. These functions keep both alike.

import type { ReplyOptions } from "../api/generated";
import { storedFileId } from "../conversation";
import { htmlOfText } from "../richtext";
import type { ReplyDraft } from "./extension";

export function replyHtml({ reply, options }: Pick<ReplyDraft, "reply" | "options">): string {
  return options?.mail?.html ?? htmlOfText(reply);
}

export function withHtml(options: ReplyOptions | undefined, html: string | undefined): ReplyOptions {
  return { ...options, mail: { ...options?.mail, html: html || undefined } };
}

/** Returns the options for a draft whose text is changed as plain text. Added lines keep the formatting of the rest. */
export function optionsForText({ reply: old, options }: ReplyDraft, reply: string): ReplyOptions | undefined {
  const html = options?.mail?.html;
  if (!html || reply === old) return options;
  const lines = (text: string) => htmlOfText(text || " ");
  if (old && reply.startsWith(`${old}\n`)) return withHtml(options, html + lines(reply.slice(old.length + 1)));
  if (old && reply.endsWith(`\n${old}`)) return withHtml(options, lines(reply.slice(0, -old.length - 1)) + html);
  return withHtml(options, undefined);
}

/** Returns the draft with a mail that did not leave above its own content. That mail decides the recipients. */
export function withEarlierReply(draft: ReplyDraft, earlier: ReplyDraft): ReplyDraft {
  const parts = draft.reply.includes(earlier.reply) ? [draft] : [earlier, draft].filter(({ reply }) => reply);
  const others = draft.attachments.filter(({ url }) => !earlier.attachments.some((each) => each.url === url));
  return {
    reply: parts.map(({ reply }) => reply).join("\n"),
    attachments: [...earlier.attachments.filter(({ redacted }) => !redacted), ...others],
    options: withHtml(earlier.options, parts.map(replyHtml).join("")),
  };
}

/** Returns the address by which a reply's HTML shows one of its files. */
export function pictureSource(fileUrl: string): string {
  return `cid:${storedFileId(fileUrl)}`;
}
