import type { ContactList, MessagingSettings } from "../../../../shared/api/generated";
import { type Listed, ReferenceField } from "../../../../shared/editing";
import { Section } from "../../../../shared/ui";
import type { References } from "../documents";
import { AlternativeField, ColumnField, NumberField } from "./controls";
import { MessagePreview } from "./MessagePreview";
import { t } from "./texts";

interface MessagingProps {
  messaging: MessagingSettings;
  isMail: boolean;
  list?: ContactList;
  references: References;
}

/** Returns the accounts by the names that a campaign gives them; undefined if the user may not read them. */
function accountsOf(references: References, isMail: boolean): Listed[] | undefined {
  const kinds: ("mailboxes" | "smpp-numbers" | "twilio-numbers")[] = isMail
    ? ["mailboxes"]
    : ["smpp-numbers", "twilio-numbers"];
  if (kinds.every((kind) => !references[kind])) return undefined;
  return kinds.flatMap((kind) => references[kind]?.map((each) => ({ ...each, id: `${kind}/${each.id}` })) ?? []);
}

export function MessagingFields({ messaging: { template, messageColumn }, isMail, list, references }: MessagingProps) {
  const accounts = accountsOf(references, isMail);
  const templates = references["notification-templates"];
  const content = messageColumn ? { text: `{{${messageColumn}}}` } : templates?.find(({ id }) => id === template);
  return (
    <>
      <Section title={t("message")}>
        <div className="editing-row">
          <ReferenceField
            at="/messaging/account"
            label={t(isMail ? "mailbox" : "smsNumber")}
            hint={accounts?.length === 0 ? t("noAccounts") : isMail ? t("mailboxHint") : undefined}
            among={accounts}
          />
          <ColumnField
            at="/messaging/addressColumn"
            label={t("addressColumn")}
            list={list}
            type={isMail ? "email" : "phone"}
            none={t("firstAddress")}
          />
        </div>
        <div className="editing-row">
          {!isMail && (
            <AlternativeField
              label={t("textSource")}
              usual={["/messaging/template", t("aTemplate")]}
              other={["/messaging/messageColumn", t("aColumn")]}
            />
          )}
          {typeof messageColumn === "string" ? (
            <ColumnField at="/messaging/messageColumn" label={t("messageColumn")} list={list} type="text" />
          ) : (
            <ReferenceField
              at="/messaging/template"
              label={t("template")}
              hint={templates?.length === 0 ? t("noTemplates") : undefined}
              among={templates}
            />
          )}
        </div>
        {content && <MessagePreview content={content} list={list} isMail={isMail} />}
      </Section>
      <Section title={t("sending")}>
        <div className="editing-row">
          <NumberField at="/messaging/perMinute" label={t("perMinute")} />
          <NumberField at="/messaging/replyHours" label={t("replyHours")} hint={t("replyHoursHint")} />
        </div>
        <div className="editing-row">
          <ReferenceField at="/queue" label={t("replyQueue")} among={references.queues} none={t("accountsQueue")} />
          <ReferenceField
            at="/script"
            label={t("script")}
            among={references["agent-scripts"]}
            none={t("queuesScript")}
          />
        </div>
      </Section>
    </>
  );
}
