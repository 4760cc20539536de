import { useState } from "react";
import { api } from "../../../../shared/api";
import type { OutgoingMail, ReceivedMessage } from "../../../../shared/api/generated";
import { MailFrame, type ShownHtml, TextContent } from "../../../../shared/conversation";
import { htmlOfText } from "../../../../shared/richtext";
import { followingUp } from "../composer/responding";
import { t } from "../texts";
import { MailCard, type MailProps } from "./MailCard";
import { MailFiles } from "./MailFiles";
import { ResponseButtons } from "./ResponseButtons";
import { useMailBody } from "./useMailBody";

interface SentMailProps extends MailProps {
  /** Absent until the server has fixed the recipients. */
  mail?: OutgoingMail;
  /** The conversation's received mail. */
  received: readonly ReceivedMessage[];
}

function readBody(id: string, { number }: OutgoingMail, signal: AbortSignal) {
  return api.get("/conversations/{id}/sent-mail", { path: { id }, query: { number }, signal });
}

export function SentMail(props: SentMailProps) {
  const { conversation, mail } = props;
  const buttons = mail && (
    <ResponseButtons
      conversation={conversation}
      number={mail.number}
      changeFor={(action) => (draft) => followingUp(draft, mail, action, props.received)}
    />
  );
  return (
    <MailCard {...props} headers={mail?.heading ?? {}} buttons={buttons}>
      <Content {...props} />
    </MailCard>
  );
}

function Content({ conversation, mail, text, attachments }: SentMailProps) {
  const [shown, setShown] = useState<ShownHtml>();
  const read = mail?.isFormatted ? (signal: AbortSignal) => readBody(conversation, mail, signal) : undefined;
  // A redaction changes the text or the files.
  const { ref, body, failure } = useMailBody([text, attachments], read);
  const signature = body?.signatureHtml ?? htmlOfText(mail?.signature ?? "");
  const html = body && (body.html ?? htmlOfText(text)) + (signature && `<br>${signature}`);
  const formatted = html ? shown : undefined;
  return (
    <div ref={ref} className="mail-content">
      {!formatted && <TextContent text={text} />}
      {!formatted && mail?.signature && <p className="mail-aside">{mail.signature}</p>}
      {html && <MailFrame key={html} body={{ html, images: body.images }} onShown={setShown} />}
      {failure}
      {mail?.heading.action === "forward" && <p className="mail-aside">{t("includesOriginal")}</p>}
      <MailFiles {...{ conversation, attachments, body }} awaitsHtml={!!read && !body && !failure} shown={formatted} />
    </div>
  );
}
