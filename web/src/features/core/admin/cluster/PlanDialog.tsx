import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { PlacementStep } from "../../../../shared/api/generated";
import { Banner, type Column, Field, FormDialog, Select, Table, toast, WhenLoaded } from "../../../../shared/ui";
import { t } from "./texts";

const columns: Column<PlacementStep>[] = [
  { header: t("shard"), cell: ({ shard }) => shard },
  { header: t("before"), cell: ({ from }) => from.join(", ") },
  { header: t("after"), cell: ({ to }) => to.join(", ") },
];

interface PlanDialogProps {
  /** The node to drain. Without it, the plan is a rebalance. */
  drain?: string;
  onStarted: () => void;
  onClose: () => void;
}

/** Shows the moves of a rebalance or a drain, and starts it. */
export function PlanDialog({ drain, onStarted, onClose }: PlanDialogProps) {
  const [maxConcurrentMoves, setConcurrency] = useState(1);
  const send = (dryRun: boolean) =>
    drain
      ? api.post("/cluster/nodes/{id}/drain", { path: { id: drain }, body: { dryRun } })
      : api.post("/cluster/rebalance", { body: { dryRun, maxConcurrentMoves } });
  const plan = useLoad(() => send(true), [drain]);
  const start = async () => {
    await send(false);
    toast(t("planStarted"));
    onStarted();
  };
  return (
    <FormDialog
      title={drain ? t("drainTitle", { node: drain }) : t("rebalance")}
      description={t(drain ? "drainHint" : "rebalanceHint")}
      submitLabel={t("start")}
      disabled={!plan.data || (!drain && plan.data.moves === 0)}
      onSubmit={start}
      onClose={onClose}
    >
      {() => (
        <WhenLoaded result={plan}>
          {({ moves, steps }) =>
            moves === 0 ? (
              <Banner tone="success">{t(drain ? "nothingToDrain" : "balanced")}</Banner>
            ) : (
              <>
                {!drain && (
                  <Field label={t("concurrency")} hint={t("concurrencyHint")}>
                    <Select value={maxConcurrentMoves} onChange={(event) => setConcurrency(Number(event.target.value))}>
                      {[1, 2, 4, 8].map((count) => (
                        <option key={count}>{count}</option>
                      ))}
                    </Select>
                  </Field>
                )}
                <p>{t("plan", { count: moves })}</p>
                <Table
                  label={t("plannedMoves")}
                  columns={columns}
                  rows={steps.map((step, index) => ({ ...step, id: `${index}` }))}
                  scrolls
                />
              </>
            )
          }
        </WhenLoaded>
      )}
    </FormDialog>
  );
}
