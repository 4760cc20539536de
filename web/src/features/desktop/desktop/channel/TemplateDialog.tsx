import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { ChannelProps } from "../../../../shared/channels";
import { TextContent } from "../../../../shared/conversation";
import { labelOf } from "../../../../shared/text";
import { Banner, Field, FieldGroup, FormDialog, Input, rejectFields, Select, WhenLoaded } from "../../../../shared/ui";
import { fillPlaceholders } from "../model/placeholders";
import { useDesktop } from "../state/context";
import { t } from "./texts";

/** Picks, fills and sends an approved template. The draft stays as it is. */
export function TemplateDialog({ conversation, channel, onClose }: ChannelProps & { onClose: () => void }) {
  const { outbox } = useDesktop();
  const path = { kind: channel.account.kind, id: channel.account.id };
  const templates = useLoad((signal) => api.get("/channels/{kind}/{id}/templates", { path, signal }), [path]);
  const [index, setIndex] = useState(0);
  const [values, setValues] = useState(new Map<string, string>());
  const template = templates.data?.items[index];
  const text = fillPlaceholders(template?.text ?? "", values);
  const choose = (position: number) => {
    setIndex(position);
    setValues(new Map());
  };
  const send = async () => {
    if (!template) return;
    const filled = template.parameters.map((name) => [name, values.get(name)?.trim() ?? ""] as const);
    rejectFields(Object.fromEntries(filled.map(([name, value]) => [`/${name}`, !value && t("valueMissing")])));
    const choice = { name: template.name, language: template.language, parameters: Object.fromEntries(filled) };
    outbox.add({
      conversation,
      kind: "reply",
      text,
      attachments: [],
      options: { visibility: "private", template: choice },
    });
  };
  return (
    <FormDialog
      title={t("useTemplate")}
      description={t("templateHint")}
      submitLabel={t("sendTemplate")}
      disabled={!template}
      onSubmit={send}
      onClose={onClose}
    >
      {(errors) => (
        <WhenLoaded result={templates}>
          {({ items }) =>
            template ? (
              <>
                <Field label={t("template")}>
                  <Select autoFocus value={index} onChange={({ target }) => choose(Number(target.value))}>
                    {items.map(({ name, language }, position) => (
                      <option key={`${name} ${language}`} value={position}>
                        {t("templateName", { name: labelOf(name), language })}
                      </option>
                    ))}
                  </Select>
                </Field>
                {template.parameters.map((name) => (
                  <Field
                    key={name}
                    label={/^\d+$/.test(name) ? t("parameter", { name }) : labelOf(name)}
                    error={errors[`/${name}`]}
                  >
                    <Input
                      maxLength={1000}
                      value={values.get(name) ?? ""}
                      onChange={({ target }) => setValues(new Map(values).set(name, target.value))}
                    />
                  </Field>
                ))}
                <FieldGroup label={t("preview")}>
                  <div className="message-bubble">
                    <TextContent text={text} />
                  </div>
                </FieldGroup>
              </>
            ) : (
              <Banner tone="neutral">{t("noTemplates")}</Banner>
            )
          }
        </WhenLoaded>
      )}
    </FormDialog>
  );
}
