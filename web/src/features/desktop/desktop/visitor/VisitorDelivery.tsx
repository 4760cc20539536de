import type { MessageDelivery } from "../../../../shared/api/generated";
import { useStore } from "../../../../shared/state";
import { DeliveryStatus } from "../../../../shared/ui";
import { LiveVisitor } from "./LiveVisitor";
import { t } from "./texts";

/** The progress of a reply in the widget, which reports only `delivered` and `read`. `sent` therefore means mailed. */
export function VisitorDelivery({ conversation, delivery }: { conversation: string; delivery: MessageDelivery }) {
  const visitor = useStore(LiveVisitor.of(conversation).state);
  if (delivery.state === "sent") return <DeliveryStatus {...delivery} label={t("mailed")} />;
  const isStuck = delivery.state === "pending" && visitor?.present === false && visitor.mail !== "confirmed";
  return <DeliveryStatus {...delivery} label={isStuck ? t("undelivered") : undefined} />;
}
