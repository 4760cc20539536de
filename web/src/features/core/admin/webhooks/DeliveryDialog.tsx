import { Fragment, type ReactNode } from "react";
import { errorMessage, useAction } from "../../../../shared/api";
import type { WebhookDelivery } from "../../../../shared/api/generated";
import { formatDateTime, formatNumber } from "../../../../shared/text";
import { Banner, Button, Dialog } from "../../../../shared/ui";
import { describeAttempt, redeliver, StateBadge, shortType } from "./delivery";
import { t } from "./texts";

interface DeliveryDialogProps {
  webhook: string;
  delivery: WebhookDelivery;
  onClose: () => void;
}

/** One delivery with its request's body. */
export function DeliveryDialog({ webhook, delivery, onClose }: DeliveryDialogProps) {
  const { lastAttempt, nextAttemptAt } = delivery;
  const isPending = delivery.state === "pending";
  const again = useAction(() => redeliver(webhook, [delivery.id]).then(onClose));
  const facts: Record<string, ReactNode> = {
    [t("state")]: <StateBadge delivery={delivery} />,
    [t("messageId")]: <code>{delivery.messageId}</code>,
    [t("queued")]: formatDateTime(delivery.queuedAt),
    [t("attempts")]: formatNumber(delivery.attempts),
    [t("result")]: lastAttempt && `${describeAttempt(lastAttempt)} (${formatDateTime(lastAttempt.time)})`,
    [t("nextAttempt")]: isPending && (nextAttemptAt ? formatDateTime(nextAttemptAt) : t("behindOther")),
  };
  const footer = !isPending && (
    <Button variant="primary" busy={again.busy} onClick={() => again.run()}>
      {t("redeliver")}
    </Button>
  );
  return (
    <Dialog title={shortType(delivery)} description={delivery.subject} size="large" footer={footer} onClose={onClose}>
      <div className="stack">
        {again.error !== undefined && <Banner tone="danger">{errorMessage(again.error)}</Banner>}
        <dl className="admin-delivery-facts">
          {Object.entries(facts)
            .filter(([, value]) => value)
            .map(([label, value]) => (
              <Fragment key={label}>
                <dt className="muted">{label}</dt>
                <dd>{value}</dd>
              </Fragment>
            ))}
        </dl>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long body */}
        <pre className="admin-delivery-body" tabIndex={0}>
          {JSON.stringify(JSON.parse(delivery.body), null, 2)}
        </pre>
      </div>
    </Dialog>
  );
}
