import sendIcon from "icons/send.svg";
import { useState } from "react";
import { api, useAction, usePolled } from "../../../../shared/api";
import type { WebhookTest } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { formatNumber } from "../../../../shared/text";
import { Badge, Banner, Button, ConfirmDialog, Section, Tabs, type Tone, toastError } from "../../../../shared/ui";
import { DeliveryList, type Filter } from "./DeliveryList";
import { describeAttempt, redeliver } from "./delivery";
import { t } from "./texts";
import "./Deliveries.css";

/** A webhook's health, deliveries and dead letters. */
export function Deliveries({ id, isPaused }: { id: string; isPaused: boolean }) {
  const [shown, setShown] = useQueryParameter("deliveries");
  const filter: Filter = shown === "pending" || shown === "dead" ? shown : "all";
  const status = usePolled((signal) => api.get("/webhooks/{id}/status", { path: { id }, signal }), [id]);
  const { pending = 0, dead = 0, dropped = 0, isGone = false } = status.data ?? {};
  const [tested, setTested] = useState<WebhookTest>();
  const test = useAction(() => {
    setTested(undefined);
    return api.post("/webhooks/{id}/test", { path: { id } }).then(setTested, toastError);
  });
  const tabs = [
    { id: "all", label: t("tabAll") },
    { id: "pending", label: counted(t("tabPending"), pending, "neutral") },
    { id: "dead", label: counted(t("tabDead"), dead, "danger") },
  ];
  return (
    <Section title={t("deliveries")} description={t("description")}>
      {isPaused && <Banner tone="neutral">{t("paused")}</Banner>}
      {isGone && <Banner tone="warning">{t("gone")}</Banner>}
      {dropped > 0 && <Banner tone="warning">{t("dropped", { number: formatNumber(dropped) })}</Banner>}
      <div className="admin-delivery-actions row">
        <Button icon={sendIcon} busy={test.busy} onClick={() => test.run()}>
          {t("test")}
        </Button>
        {filter === "dead" && dead > 0 && <DeadLetterActions id={id} onChange={status.reload} />}
      </div>
      {tested && (
        <Banner tone={tested.delivered ? "success" : "danger"}>
          {t(tested.delivered ? "testDelivered" : "testFailed", { result: describeAttempt(tested.attempt) })}
          {tested.response && <pre className="admin-test-response">{tested.response}</pre>}
        </Banner>
      )}
      <div>
        <Tabs label={t("deliveries")} tabs={tabs} selected={filter} onSelect={setShown}>
          <DeliveryList key={filter} id={id} filter={filter} />
        </Tabs>
      </div>
    </Section>
  );
}

function counted(label: string, count: number, tone: Tone) {
  return (
    <>
      {label} {count > 0 && <Badge tone={tone}>{formatNumber(count)}</Badge>}
    </>
  );
}

function DeadLetterActions({ id, onChange }: { id: string; onChange: () => void }) {
  const [isDiscarding, setDiscarding] = useState(false);
  const again = useAction(() => redeliver(id).then(onChange, toastError));
  return (
    <>
      <Button busy={again.busy} onClick={() => again.run()}>
        {t("redeliverAll")}
      </Button>
      <Button onClick={() => setDiscarding(true)}>{t("discard")}</Button>
      {isDiscarding && (
        <ConfirmDialog
          title={t("discardTitle")}
          description={t("discardDescription")}
          confirmLabel={t("discard")}
          danger
          onConfirm={() => api.delete("/webhooks/{id}/dead-letters", { path: { id } }).then(onChange)}
          onClose={() => setDiscarding(false)}
        />
      )}
    </>
  );
}
