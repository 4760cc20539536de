import { useState } from "react";
import { api, errorMessage, hasStatus, useLoad } from "../../../../shared/api";
import type { NotificationDraft, NotificationPreview, NotificationTemplate } from "../../../../shared/api/generated";
import { MailFrame } from "../../../../shared/conversation";
import { useDebounced } from "../../../../shared/state";
import { formatList } from "../../../../shared/text";
import { Banner, Field, Input, Section, Skeleton, Tabs } from "../../../../shared/ui";
import { hasLink, splitByAlphabet, unicodeCharacters } from "./smsText";
import { t } from "./texts";

const channels = (["sms", "email"] as const).map((id) => ({ id, label: t(id) }));

/** A variable without a sample value stands for itself. */
async function fill(draft: NotificationDraft, signal: AbortSignal): Promise<NotificationPreview> {
  const first = await api.post("/notification-previews", { body: draft, signal });
  const unset = first.variables.filter((name) => draft.values?.[name] === undefined);
  if (unset.length === 0) return first;
  const values = { ...Object.fromEntries(unset.map((name) => [name, name])), ...draft.values };
  return api.post("/notification-previews", { body: { ...draft, values }, signal });
}

function failureOf(error: unknown): string {
  const [at, reason] = (hasStatus(error, 422) && Object.entries(error.fieldErrors)[0]) || [];
  const field = (["text", "subject", "html"] as const).find((each) => at === `/${each}`);
  return field ? `${t(field)}: ${reason}` : errorMessage(error);
}

/** The unsaved template as a contact would get it. */
export function TemplatePreview({ template: { text, subject, html } }: { template: Partial<NotificationTemplate> }) {
  const [values, setValues] = useState<Record<string, string>>({});
  const [channel, setChannel] = useState<"sms" | "email">(subject ? "email" : "sms");
  const key = useDebounced(JSON.stringify([text, subject, html, values]));
  const { data, error } = useLoad(
    async (signal) => (text ? fill({ text, subject, html, values }, signal) : undefined),
    [key],
    { keepPrevious: true },
  );
  const content = () => {
    if (!text) return <p className="muted">{t("noText")}</p>;
    if (error !== undefined) return <Banner tone="danger">{failureOf(error)}</Banner>;
    if (!data) return <Skeleton />;
    if (data.problem) return <Banner tone="warning">{t("notSent", { reason: data.problem })}</Banner>;
    return channel === "sms" ? <Sms {...data} /> : <Email {...data} />;
  };
  return (
    <>
      <Section title={t("preview")}>
        <Tabs label={t("channel")} tabs={channels} selected={channel} onSelect={setChannel}>
          <div className="stack">{content()}</div>
        </Tabs>
      </Section>
      {data && data.variables.length > 0 && (
        <Section title={t("samples")} description={t("samplesAbout")}>
          <div className="contacts-grid">
            {data.variables.map((name) => (
              <Field key={name} label={name}>
                <Input
                  autoComplete="off"
                  value={values[name] ?? name}
                  onChange={({ target }) => setValues({ ...values, [name]: target.value })}
                />
              </Field>
            ))}
          </div>
        </Section>
      )}
    </>
  );
}

function Sms({ text, characters, parts, isUnicode }: NotificationPreview) {
  const causes = unicodeCharacters(text ?? "").slice(0, 5);
  return (
    <>
      <p className="contacts-sms contacts-message" dir="auto">
        {splitByAlphabet(text ?? "").map((run) => (run.isUnicode ? <mark key={run.start}>{run.text}</mark> : run.text))}
      </p>
      <p className="muted" role="status">
        {t("characters", { count: characters ?? 0 })}
        {parts && ` · ${t("parts", { count: parts })}`}
      </p>
      {!parts && <Banner tone="warning">{t("tooLong")}</Banner>}
      {isUnicode && <Banner tone="warning">{t("unicode", { characters: formatList(causes) })}</Banner>}
      {parts !== 1 && hasLink(text ?? "") && <Banner tone="warning">{t("longLink")}</Banner>}
    </>
  );
}

function Email({ subject, text, html }: NotificationPreview) {
  return (
    <>
      {subject ? (
        <h3 className="contacts-message" dir="auto">
          {subject}
        </h3>
      ) : (
        <Banner tone="warning">{t("noSubject")}</Banner>
      )}
      {html && (
        <div className="contacts-framed">
          <MailFrame key={html} body={{ html, images: [] }} />
        </div>
      )}
      <p className="contacts-plain contacts-message" dir="auto">
        {text}
      </p>
    </>
  );
}
