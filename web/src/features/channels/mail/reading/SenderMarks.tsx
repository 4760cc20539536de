import { useContext, useEffect, useState } from "react";
import { api, useAction } from "../../../../shared/api";
import type { ReceivedMessage } from "../../../../shared/api/generated";
import { ReadingContext } from "../../../../shared/channels";
import { Badge, Banner, Button, toast, toastError } from "../../../../shared/ui";
import { responding } from "../composer/responding";
import { t } from "../texts";

interface SenderProps {
  received: ReceivedMessage;
  /** The address of the conversation's customer. */
  customer: string;
}

/** The most important fact about a mail's sender. It stays visible while the mail is collapsed. */
export function SenderBadge({ received: { details }, customer }: SenderProps) {
  const isOther = !!details.from && details.from !== customer;
  if (details.verdict === "fail") return <Badge tone="danger">{t("badge.failed")}</Badge>;
  if (isOther && details.isStranger) return <Badge tone="warning">{t("badge.stranger")}</Badge>;
  if (isOther) return <Badge>{t("badge.thirdParty")}</Badge>;
  return details.relay === undefined ? null : <Badge>{t("badge.unverified")}</Badge>;
}

/** Explains the marks above a mail's content, and proposes the writer of a forwarded mail as the customer. */
export function SenderNotices(props: SenderProps) {
  const { from = "", relay, verdict, verdictChecks, isStranger, resemblesAbsenceNotice } = props.received.details;
  const ignored = props.received.details.ignoredReplyTo?.replaceAll("\n", ", ");
  // The receiving server has checked the address that sent the mail, which is not always the writer's.
  const sender = relay || from;
  const checks = verdictChecks ? ` (${verdictChecks})` : "";
  const facts = [
    relay !== undefined && t(relay ? "relayed" : "claimed", { from, relay }),
    verdict === "pass" && t("verdict.pass", { sender, checks }),
    verdict === "unconfirmed" && t("verdict.unconfirmed", { sender, checks }),
    resemblesAbsenceNotice && t("resemblesAbsenceNotice"),
  ].filter(Boolean);
  return (
    <>
      {facts.length > 0 && <p className="mail-sender">{facts.join(" ")}</p>}
      {verdict === "fail" && <Banner tone="warning">{t("verdict.fail", { sender, checks })}</Banner>}
      {isStranger && from !== props.customer && <Banner tone="warning">{t("stranger")}</Banner>}
      {ignored && <Banner tone="warning">{t("ignoredReplyTo", { ignored, from })}</Banner>}
      <Proposal {...props} />
    </>
  );
}

function Proposal({ received: { conversation: id, details }, customer }: SenderProps) {
  const { forwardedFrom: address = "", forwardedName: name } = details;
  const { changeReply } = useContext(ReadingContext) ?? {};
  const [isAccepted, setAccepted] = useState(false);
  // A draft that answers the forward would still go to the colleague. It can change only once the channel has.
  useEffect(() => {
    if (!isAccepted || address !== customer) return;
    changeReply?.((draft) => responding(draft, undefined, {}));
    setAccepted(false);
  });
  const accepting = useAction(() =>
    api.put("/conversations/{id}/mail-customer", { path: { id }, body: { address, name } }).then(() => {
      setAccepted(true);
      toast(t("customerChanged", { address }));
    }, toastError),
  );
  if (!address || address === customer || !changeReply) return null;
  const accept = (
    <Button size="small" busy={accepting.busy} onClick={() => accepting.run()}>
      {t("makeCustomer")}
    </Button>
  );
  const writer = name ? `${name.replace(/\p{Bidi_Control}/gu, "")} <${address}>` : address;
  return <Banner action={accept}>{t("forwarded", { writer })}</Banner>;
}
