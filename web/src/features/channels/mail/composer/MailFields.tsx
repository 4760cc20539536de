import enlargeIcon from "icons/arrows-angle-expand.svg";
import collapseIcon from "icons/chevron-down.svg";
import expandIcon from "icons/chevron-up.svg";
import { useEffect, useState } from "react";
import { errorMessage } from "../../../../shared/api";
import type { MailOptions } from "../../../../shared/api/generated";
import type { ChannelComposerProps } from "../../../../shared/channels";
import { formatList } from "../../../../shared/text";
import { Banner, Button, IconButton, Select } from "../../../../shared/ui";
import { t } from "../texts";
import { defaultTarget, useMailDefaults } from "../useMail";
import { AddressField } from "./AddressField";
import { ReturnedMail } from "./ReturnedMail";
import { missingFrom } from "./recipients";
import { type Action, actions, responding } from "./responding";
import { openComposer, useComposerSize } from "./size";
import { useServerDraft } from "./useServerDraft";
import "./MailFields.css";

/**
 * The action, recipients and subject of the next mail. The draft holds only the fields that the agent has changed. By
 * default a reply goes to everybody in the customer's mail.
 */
export function MailFields(props: ChannelComposerProps) {
  const { conversation, channel, draft, onChange } = props;
  const { options } = draft;
  const { data, error, reload } = useMailDefaults(props);
  const others = data?.headings.find((each) => each.action === "replyAll")?.cc ?? [];
  const action = options?.mail?.action ?? (others.length > 0 ? "replyAll" : "reply");
  const usual = data?.headings.find((each) => each.action === action);
  const [showsAll, setShowsAll] = useState(false);
  const change = (mail: Partial<MailOptions>) =>
    onChange({ options: { ...options, mail: { ...options?.mail, ...mail } } });
  const addresses = (field: "to" | "cc" | "bcc") => {
    const list = options?.mail?.[field] ?? usual?.[field] ?? [];
    const isShown = field === "to" || showsAll || !!options?.mail?.[field] || list.length > 0;
    const edit = (edited: string[]) => change({ [field]: edited });
    return isShown && <AddressField {...{ conversation, channel }} label={t(field)} addresses={list} onChange={edit} />;
  };
  const recipients = (["to", "cc", "bcc"] as const).flatMap((field) => options?.mail?.[field] ?? usual?.[field] ?? []);
  const dropped = action === "forward" ? [] : missingFrom(recipients, others);
  const subject = options?.mail?.subject ?? usual?.subject ?? "";
  // A reply has the subject of the mail above it.
  const isNewSubject = (data && !data.inReplyTo) || action === "forward" || typeof options?.mail?.subject === "string";

  // A mail that arrives while the agent writes must not change the recipients.
  const newest = defaultTarget(channel);
  const isStarted = draft.reply !== "" || draft.attachments.length > 0;
  useEffect(() => {
    const inReplyTo = options?.inReplyTo ?? newest;
    const isSettled = options?.inReplyTo && action === (options.mail?.action ?? "reply");
    if (!isStarted || !inReplyTo || isSettled || props.isEditedElsewhere()) return;
    const mail = action === "replyAll" ? { ...options?.mail, action } : options?.mail;
    onChange({ options: { ...options, inReplyTo, mail } });
  });

  return (
    <>
      <Controls {...props} action={action} />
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
        <div className="mail-addresses">
          <div>
            {addresses("to")}
            {addresses("cc")}
            {addresses("bcc")}
            {(showsAll || isNewSubject) && (
              <label className="mail-field">
                <span>{t("subject")}</span>
                <input
                  dir="auto"
                  maxLength={500}
                  value={subject}
                  onChange={({ target }) => change({ subject: target.value })}
                />
              </label>
            )}
          </div>
          <Button size="small" variant="ghost" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {t("copies")}
          </Button>
        </div>
        {dropped.length > 0 && <p className="muted">{t("leftOut", { addresses: formatList(dropped) })}</p>}
      </div>
    </>
  );
}

/** The state of the draft, the action and the composer's size, beside the composer's tabs. */
function Controls({ action: chosen, ...props }: ChannelComposerProps & { action: Action }) {
  const { conversation, channel, draft, onChange } = props;
  const { options } = draft;
  const [size, setSize] = useComposerSize(conversation);
  const draftState = useServerDraft(props);
  const isCollapsed = size === "collapsed";
  const choose = (action: Action | undefined) => {
    // A sent mail can only be forwarded, so a reply goes to the customer again.
    const isReceived = channel.received.some(({ number }) => number === options?.inReplyTo);
    onChange(responding(draft, isReceived ? options?.inReplyTo : undefined, { action }));
  };
  return (
    <div className="mail-controls" data-size={size}>
      <span className="truncate">{isCollapsed ? draft.reply.slice(0, 200) : draftState && t(draftState)}</span>
      {!isCollapsed && (defaultTarget(channel) || options?.inReplyTo) && (
        <Select
          aria-label={t("action")}
          value={chosen}
          onChange={({ target }) => choose(actions[target.selectedIndex])}
        >
          {actions.map((each) => (
            <option key={each} value={each}>
              {t(`action.${each}`)}
            </option>
          ))}
        </Select>
      )}
      <IconButton
        size="small"
        icon={enlargeIcon}
        label={t("enlarge")}
        aria-pressed={size === "large"}
        onClick={() => setSize(size === "large" ? "normal" : "large")}
      />
      <IconButton
        size="small"
        icon={isCollapsed ? expandIcon : collapseIcon}
        label={t(isCollapsed ? "expand" : "collapse")}
        onClick={() => (isCollapsed ? openComposer(conversation) : setSize("collapsed"))}
      />
    </div>
  );
}

function ThirdPartyNotice({ channel: { received, address }, draft, onChange }: ChannelComposerProps) {
  const from = received.find(({ number }) => number === draft.options?.inReplyTo)?.details.from;
  const back = (
    <Button size="small" onClick={() => onChange(responding(draft, undefined, {}))}>
      {t("answerCustomer")}
    </Button>
  );
  if (from && from !== address) return <Banner action={back}>{t("otherSender", { from })}</Banner>;
  const last = received.at(-1)?.details.from;
  return last && last !== address ? <Banner>{t("otherSenderLast", { from: last })}</Banner> : null;
}
