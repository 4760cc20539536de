import { Fragment, type ReactNode } from "react";
import type { OutgoingMail } from "../../../../shared/api/generated";
import { TextContent } from "../../../../shared/conversation";
import { t } from "../texts";
import "./MailCard.css";

const fields = ["from", "replyTo", "to", "cc", "bcc"] as const;

interface MailCardProps {
  headers: { subject?: string } & Partial<Record<(typeof fields)[number], readonly string[]>>;
  children: ReactNode;
}

/** A mail's subject and addresses above its content. */
export function MailCard({ headers, children }: MailCardProps) {
  const present = fields.filter((field) => headers[field]?.length);
  return (
    <div className="mail-card">
      <div className="mail-headers">
        <strong dir="auto">{headers.subject || t("noSubject")}</strong>
        <dl>
          {present.map((field) => (
            <Fragment key={field}>
              <dt>{t(field)}</dt>
              <dd>{headers[field]?.join(", ")}</dd>
            </Fragment>
          ))}
        </dl>
      </div>
      {children}
    </div>
  );
}

export function SentMail({ mail: { heading, signature }, text }: { mail: OutgoingMail; text: string }) {
  return (
    <MailCard headers={heading}>
      <TextContent text={text} />
      {signature && <p className="mail-aside">{signature}</p>}
      {heading.action === "forward" && <p className="mail-aside">{t("includesOriginal")}</p>}
    </MailCard>
  );
}
