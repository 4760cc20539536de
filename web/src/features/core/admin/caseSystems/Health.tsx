import sendIcon from "icons/send.svg";
import { useState } from "react";
import { api, useAction, usePolled } from "../../../../shared/api";
import type { CaseSystemHealth, WebhookTest } from "../../../../shared/api/generated";
import { formatDateTime, formatNumber } from "../../../../shared/text";
import { Badge, Banner, Button, FigureTile, FigureTiles, Section, toastError, WhenLoaded } from "../../../../shared/ui";
import type { DocumentForm } from "../kinds/documentForm";
import { describeAttempt } from "../webhooks/delivery";
import { CallbackDialog } from "./CallbackDialog";
import { SetupWarnings } from "./SetupWarnings";
import { t } from "./texts";

/** The server stops counting here. */
const countLimit = 10_000;

/** The state of a case system's connection, with its test. */
export function Health({ form }: { form: DocumentForm }) {
  const path = { id: form.id };
  const health = usePolled((signal) => api.get("/case-systems/{id}/health", { path, signal }), [form.id]);
  const [tested, setTested] = useState<WebhookTest>();
  const [showsCallbacks, setShowsCallbacks] = useState(false);
  const test = useAction(() => {
    setTested(undefined);
    return api.post("/case-systems/{id}/test", { path }).then(setTested, toastError).then(health.reload);
  });
  return (
    <Section title={t("health")}>
      <WhenLoaded result={health}>{(data) => <Figures health={data} />}</WhenLoaded>
      <SetupWarnings form={form} />
      <div className="admin-case-line row">
        {form.kind.canWrite && (
          <Button icon={sendIcon} busy={test.busy} onClick={() => test.run()}>
            {t("test")}
          </Button>
        )}
        <Button onClick={() => setShowsCallbacks(true)}>{t("recentCallbacks")}</Button>
      </div>
      {tested && (
        <Banner tone={tested.delivered ? "success" : "danger"}>
          {t(tested.delivered ? "testDelivered" : "testFailed", { result: describeAttempt(tested.attempt) })}
          {!tested.delivered && tested.response && <pre className="admin-test-response">{tested.response}</pre>}
        </Banner>
      )}
      {showsCallbacks && <CallbackDialog id={form.id} onClose={() => setShowsCallbacks(false)} />}
    </Section>
  );
}

function Figures({ health }: { health: CaseSystemHealth }) {
  const { lastAttempt } = health;
  const isUp = Math.floor((lastAttempt?.status ?? 0) / 100) === 2;
  const format = (count: number) =>
    count < countLimit ? formatNumber(count) : t("atLeast", { number: formatNumber(count) });
  return (
    <>
      <p className="admin-case-line row muted">
        {lastAttempt ? (
          <Badge tone={isUp ? "success" : "danger"}>{t(isUp ? "connected" : "failing")}</Badge>
        ) : (
          <Badge>{t("untested")}</Badge>
        )}
        {lastAttempt &&
          t("lastAttempt", { result: describeAttempt(lastAttempt), time: formatDateTime(lastAttempt.time) })}
      </p>
      <FigureTiles>
        {(["waiting", "withAgents", "pendingCallbacks"] as const).map((name) => (
          <FigureTile key={name} label={t(name)} value={health[name]} format={format} />
        ))}
        <FigureTile
          label={t("pausedAgents")}
          hint={t("pausedAgentsHint")}
          value={health.pausedAgents}
          thresholds={{ critical: 0, direction: "above" }}
        />
      </FigureTiles>
    </>
  );
}
