import { useEffect, useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { api, hasStatus, randomId, useLoad } from "../../../../shared/api";
import type { ChannelSummary, Customer } from "../../../../shared/api/generated";
import { channelOf } from "../../../../shared/channels";
import { Banner, Checkbox, Field, FormDialog, Input, rejectFields, Select, WhenLoaded } from "../../../../shared/ui";
import { openAtPause, openRequested } from "../navigation";
import { useAgent, useDesktop } from "../state/context";
import { t } from "./texts";

interface Recipient {
  /** A position in the list of accounts. */
  account?: number;
  to?: string;
  /** Absent until the server has asked for an opt-in. It holds for this account and address only. */
  hasAgreed?: boolean;
}

function addressKind(channel: string) {
  return channel === "email" ? "email" : channel === "sms" || channel === "whatsapp" ? "phone" : "handle";
}

function addressesOf(customer: Customer | undefined, { channel }: ChannelSummary): string[] {
  const prefix = `${channel}:`;
  const handle = customer?.handles?.filter((each) => each.startsWith(prefix)).map((each) => each.slice(prefix.length));
  return { email: customer?.emails, phone: customer?.phones, handle }[addressKind(channel)] ?? [];
}

function useNewMessage(customer: Customer | undefined, onClose: () => void) {
  const desktop = useDesktop();
  const isClosed = useRef(false);
  useEffect(
    () => () => {
      isClosed.current = true;
    },
    [],
  );
  const accounts = useLoad(async (signal) => {
    const { items } = await api.get("/channels", { signal });
    const reaches = (each: ChannelSummary) => Number(addressesOf(customer, each).length > 0);
    return items.filter((each) => each.capabilities.initiation !== "never").sort((a, b) => reaches(b) - reaches(a));
  }, []);
  const [clientId] = useState(randomId);
  const [recipient, setRecipient] = useState<Recipient>({});
  const [queue, setQueue] = useState("");
  const account = accounts.data?.[recipient.account ?? 0];
  const known = account ? addressesOf(customer, account) : [];
  const to = recipient.to ?? known[0] ?? "";
  const start = async () => {
    if (!account) return;
    const address = to.trim();
    rejectFields({ "/to": !address && t("addressMissing") });
    if (recipient.hasAgreed)
      await api.post("/consents", { body: { channel: account.channel, address, state: "optedIn" } });
    const request = {
      path: { kind: account.kind, id: account.id },
      body: { clientId, to: address, queue: queue || undefined },
    };
    try {
      const id = await desktop.openStarted(api.post("/channels/{kind}/{id}/conversations", request));
      if (isClosed.current) return openAtPause(desktop, id);
      flushSync(onClose);
      await openRequested(desktop, address, Promise.resolve(id), id);
    } catch (error) {
      if (hasStatus(error, 409) && error.type === "no-opt-in") setRecipient({ ...recipient, hasAgreed: false });
      throw error;
    }
  };
  return { accounts, account, known, to, recipient, setRecipient, queue, setQueue, start };
}

/** Starts a conversation on an account that lets agents write first. */
export function NewMessageDialog({ customer, onClose }: { customer?: Customer; onClose: () => void }) {
  const { accounts, account, known, to, recipient, setRecipient, queue, setQueue, start } = useNewMessage(
    customer,
    onClose,
  );
  const { queues = [] } = useAgent();
  const list = useId();
  const fields = (items: ChannelSummary[], channel: string, errors: Readonly<Record<string, string>>) => (
    <>
      <Field label={t("from")}>
        <Select
          autoFocus
          value={recipient.account ?? 0}
          onChange={({ target }) => setRecipient({ account: Number(target.value), to: recipient.to })}
        >
          {items.map(({ kind, id, name, address, channel }, index) => (
            <option key={`${kind}/${id}`} value={index}>
              {t("accountName", { channel: channelOf(channel).label, name, address })}
            </option>
          ))}
        </Select>
      </Field>
      <Field label={t("to")} hint={t(`${addressKind(channel)}Hint`)} error={errors["/to"]}>
        <Input
          list={list}
          maxLength={320}
          autoComplete="off"
          value={to}
          onChange={({ target }) => setRecipient({ account: recipient.account, to: target.value })}
        />
        <datalist id={list}>
          {known.map((address) => (
            <option key={address} value={address} />
          ))}
        </datalist>
      </Field>
      <Field label={t("queue")} error={errors["/queue"]}>
        <Select value={queue} onChange={({ target }) => setQueue(target.value)}>
          <option value="">{t("accountQueue")}</option>
          {queues.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </Select>
      </Field>
      {recipient.hasAgreed !== undefined && (
        <Checkbox
          label={t("hasAgreed")}
          hint={t("hasAgreedHint")}
          checked={recipient.hasAgreed}
          onChange={(hasAgreed) => setRecipient({ ...recipient, hasAgreed })}
        />
      )}
    </>
  );
  return (
    <FormDialog
      title={t("newMessage")}
      description={t("newMessageHint")}
      submitLabel={t("start")}
      disabled={!account}
      onSubmit={start}
      onClose={onClose}
    >
      {(errors) => (
        <WhenLoaded result={accounts}>
          {(items) =>
            account ? fields(items, account.channel, errors) : <Banner tone="neutral">{t("noAccounts")}</Banner>
          }
        </WhenLoaded>
      )}
    </FormDialog>
  );
}
