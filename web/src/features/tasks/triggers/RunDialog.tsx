import { Fragment, type ReactNode } from "react";
import { api, usePolled, useSession } from "../../../shared/api";
import type { TriggerRun } from "../../../shared/api/generated";
import { Link } from "../../../shared/router";
import { formatDateTime, formatNumber } from "../../../shared/text";
import { Badge, Dialog, WhenLoaded } from "../../../shared/ui";
import { triggers } from "./documents";
import { Json } from "./Json";
import { RunActions } from "./RunActions";
import { t } from "./texts";

const tones = {
  pending: "neutral",
  retrying: "warning",
  succeeded: "success",
  skipped: "neutral",
  dead: "danger",
  discarded: "neutral",
} as const;

export function RunState({ run }: { run: TriggerRun }) {
  const state = run.nextAttemptAt ? "retrying" : run.state;
  return <Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>;
}

/** One run with its flow's path and the values that it read. */
export function RunDialog({ id, onClose }: { id: string; onClose: () => void }) {
  const loaded = usePolled((signal) => api.get("/trigger-runs/{id}", { path: { id }, signal }), [id]);
  const run = loaded.data;
  const footer = triggers.canManage(useSession()) && (run?.state === "dead" || run?.nextAttemptAt) && (
    <RunActions selection={{ run: id }} isDead={run.state === "dead"} onDone={onClose} />
  );
  return (
    <Dialog title={run?.triggerName ?? t("trigger")} size="large" footer={footer} onClose={onClose}>
      <WhenLoaded result={loaded}>{(each) => <Facts run={each} />}</WhenLoaded>
    </Dialog>
  );
}

function Facts({ run }: { run: TriggerRun }) {
  const facts: Record<string, ReactNode> = {
    [t("state")]: <RunState run={run} />,
    [t("result")]: run.result,
    [t("item")]: <Link to={`/tasks/items/${run.item}`}>{run.itemName || run.item}</Link>,
    [t("event")]: t(`event.${run.event}`),
    [t("queued")]: formatDateTime(run.queuedAt),
    [t("attempts")]: formatNumber(run.attempts),
    [t("nextAttempt")]: run.nextAttemptAt && formatDateTime(run.nextAttemptAt),
    [t("key")]: <code>{run.key}</code>,
    [t("path")]: run.path?.map(({ step, detail }) => (detail ? `${step} (${detail})` : step)).join(" → "),
  };
  return (
    <div className="stack">
      <dl className="triggers-facts">
        {Object.entries(facts)
          .filter(([, value]) => value)
          .map(([label, value]) => (
            <Fragment key={label}>
              <dt className="muted">{label}</dt>
              <dd>{value}</dd>
            </Fragment>
          ))}
      </dl>
      {run.variables && (
        <details>
          <summary>{t("variables")}</summary>
          <Json text={run.variables} />
        </details>
      )}
    </div>
  );
}
