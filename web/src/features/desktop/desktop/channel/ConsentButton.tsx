import consentIcon from "icons/shield-check.svg";
import { useState } from "react";
import { api } from "../../../../shared/api";
import { type ChannelProps, channelOf } from "../../../../shared/channels";
import { Button, Field, FormDialog, rejectFields, Select, toast } from "../../../../shared/ui";
import { useDesktop } from "../state/context";
import { t } from "./texts";

const states = ["optedIn", "optedOut"] as const;

/** Records the opt-in or opt-out that a customer gives during a conversation. */
export function ConsentButton({ conversation, channel: { account, address } }: ChannelProps) {
  const live = useDesktop().conversation(conversation);
  const [choice, setChoice] = useState<string>();
  const record = async () => {
    const state = states.find((each) => each === choice);
    if (!state) return rejectFields({ "/state": t("choiceMissing") });
    await api.post("/consents", { body: { channel: account.channel, address, state } });
    await live?.reloadChannel();
    toast(t(`recorded.${state}`));
  };
  return (
    <>
      <Button icon={consentIcon} onClick={() => setChoice("")}>
        {t("recordConsent")}
      </Button>
      {choice !== undefined && (
        <FormDialog
          title={t("recordConsent")}
          description={t("consentOf", { address, channel: channelOf(account.channel).label })}
          submitLabel={t("record")}
          onSubmit={record}
          onClose={() => setChoice(undefined)}
        >
          {(errors) => (
            <Field label={t("consent")} hint={t("consentHint")} error={errors["/state"]}>
              <Select value={choice} onChange={({ target }) => setChoice(target.value)}>
                <option value="">{t("choose")}</option>
                {states.map((state) => (
                  <option key={state} value={state}>
                    {t(`consent.${state}`)}
                  </option>
                ))}
              </Select>
            </Field>
          )}
        </FormDialog>
      )}
    </>
  );
}
