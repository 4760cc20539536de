import { api } from "../../../../shared/api";
import type { WebhookAttempt, WebhookDelivery } from "../../../../shared/api/generated";
import { formatNumber } from "../../../../shared/text";
import { Badge, toast } from "../../../../shared/ui";
import { t } from "./texts";

const tones = { pending: "neutral", retrying: "warning", delivered: "success", dead: "danger" } as const;

export function StateBadge({ delivery }: { delivery: WebhookDelivery }) {
  const state = delivery.state === "pending" && delivery.attempts > 0 ? "retrying" : delivery.state;
  return <Badge tone={tones[state]}>{t(state)}</Badge>;
}

/** Returns the type as it is written in a webhook's filter. */
export function shortType({ type }: { type: string }): string {
  return type.replace(/^com\.tandem\.|\.v1$/g, "");
}

export function describeAttempt({ status, error, milliseconds }: WebhookAttempt): string {
  return error ?? t("response", { status: String(status), milliseconds: formatNumber(milliseconds) });
}

/** Queues deliveries again; without `deliveries`, the dead letters. */
export async function redeliver(id: string, deliveries?: string[]): Promise<void> {
  const { queued } = await api.post("/webhooks/{id}/redeliver", { path: { id }, body: { deliveries } });
  toast(t("redelivered", { number: formatNumber(queued) }));
}
