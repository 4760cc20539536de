import { useEffect, useState } from "react";
import { errorMessage } from "../../../../shared/api";
import type { MailHeading, MailOptions } from "../../../../shared/api/generated";
import type { ChannelComposerProps } from "../../../../shared/channels";
import { Banner, Button, Select } from "../../../../shared/ui";
import { t } from "../texts";
import { defaultTarget, useMailDefaults } from "../useMail";
import { ReturnedMail } from "./ReturnedMail";
import { splitAddresses } from "./recipients";
import "./MailFields.css";

const actions: MailHeading["action"][] = ["reply", "replyAll", "forward"];

/** The action, recipients and subject of the next mail. The draft holds only the fields that the agent has changed. */
export function MailFields(props: ChannelComposerProps) {
  const { channel, draft, onChange } = props;
  const { options } = draft;
  const action = options?.mail?.action ?? "reply";
  const { data, error, reload } = useMailDefaults(props);
  const heading = { ...data?.headings.find((each) => each.action === action), ...options?.mail };
  const [showsCopies, setShowsCopies] = useState(false);
  const change = (mail: Partial<MailOptions>) =>
    onChange({ options: { ...options, mail: { ...options?.mail, ...mail } } });
  const addresses = (field: "to" | "cc" | "bcc") =>
    (field === "to" || showsCopies || !!options?.mail?.[field] || !!heading[field]?.length) && (
      <AddressField label={t(field)} addresses={heading[field] ?? []} onChange={(list) => change({ [field]: list })} />
    );

  // A mail that arrives while the agent writes must not change the recipients.
  const newest = defaultTarget(channel);
  const isStarted = draft.reply !== "" || draft.attachments.length > 0;
  useEffect(() => {
    if (isStarted && newest && !options?.inReplyTo) onChange({ options: { ...options, inReplyTo: newest } });
  });

  return (
    <div className="mail-fields">
      <ReturnedMail {...props} />
      {action !== "forward" && <ThirdPartyNotice {...props} />}
      {error !== undefined && (
        <Banner
          tone="warning"
          action={
            <Button size="small" onClick={reload}>
              {t("tryAgain")}
            </Button>
          }
        >
          {t("defaultsFailed", { reason: errorMessage(error) })}
        </Banner>
      )}
      <div className="mail-first-row">
        {addresses("to")}
        <Button size="small" variant="ghost" aria-expanded={showsCopies} onClick={() => setShowsCopies(!showsCopies)}>
          {t("copies")}
        </Button>
        {(newest || options?.inReplyTo || action !== "reply") && <ActionField {...props} />}
      </div>
      {addresses("cc")}
      {addresses("bcc")}
      <label className="mail-field">
        <span>{t("subject")}</span>
        <input
          dir="auto"
          maxLength={500}
          value={heading.subject ?? ""}
          onChange={({ target }) => change({ subject: target.value })}
        />
      </label>
      {channel.received.some(({ number }) => number !== newest) && <TargetField {...props} />}
    </div>
  );
}

function ThirdPartyNotice({ channel: { received, address }, draft }: ChannelComposerProps) {
  const from = received.find(({ number }) => number === draft.options?.inReplyTo)?.details.from;
  if (from && from !== address) return <Banner>{t("otherSender", { from })}</Banner>;
  const last = received.at(-1)?.details.from;
  return last && last !== address ? <Banner>{t("otherSenderLast", { from: last })}</Banner> : null;
}

/** Another action starts from its own recipients and subject. */
function ActionField({ draft: { options }, onChange }: ChannelComposerProps) {
  return (
    <Select
      aria-label={t("action")}
      value={options?.mail?.action ?? "reply"}
      onChange={({ target }) => onChange({ options: { ...options, mail: { action: actions[target.selectedIndex] } } })}
    >
      {actions.map((each) => (
        <option key={each} value={each}>
          {t(`action.${each}`)}
        </option>
      ))}
    </Select>
  );
}

/** Chooses the mail to answer or forward. */
function TargetField({ channel, draft: { options }, onChange }: ChannelComposerProps) {
  const usual = defaultTarget(channel);
  return (
    <label className="mail-field">
      <span>{t("target")}</span>
      <select
        value={options?.inReplyTo ?? usual ?? ""}
        onChange={({ target }) => onChange({ options: { ...options, inReplyTo: Number(target.value) || undefined } })}
      >
        {!usual && <option value="">{t("noTarget")}</option>}
        {channel.received.map(({ number, details }, index) => (
          <option key={number} value={number}>
            {t("targetOption", { position: index + 1, from: details.from ?? "" })}
          </option>
        ))}
      </select>
    </label>
  );
}

interface AddressFieldProps {
  label: string;
  addresses: readonly string[];
  onChange: (addresses: string[]) => void;
}

/** Shows the text as it was typed for as long as it means the same addresses. */
function AddressField({ label, addresses, onChange }: AddressFieldProps) {
  const [typed, setTyped] = useState("");
  const joined = addresses.join(", ");
  return (
    <label className="mail-field">
      <span>{label}</span>
      <input
        inputMode="email"
        autoComplete="off"
        spellCheck={false}
        title={joined}
        value={splitAddresses(typed).join(", ") === joined ? typed : joined}
        onChange={({ target }) => {
          setTyped(target.value);
          onChange(splitAddresses(target.value));
        }}
      />
    </label>
  );
}
