import rebalanceIcon from "icons/shuffle.svg";
import { useState } from "react";
import { api, errorMessage, usePolled } from "../../../../shared/api";
import { useQueryParameter } from "../../../../shared/router";
import { Banner, Button, FigureTile, FigureTiles, Page, Tabs, WhenLoaded } from "../../../../shared/ui";
import { NodeTable } from "./NodeTable";
import { OperationTable, RunningOperation } from "./Operations";
import { PlanDialog } from "./PlanDialog";
import { ShardTable } from "./ShardTable";
import { conditionOf, formatSize, isUp, readStatus, type Status, warningsOf } from "./status";
import { t } from "./texts";
import "./ClusterPage.css";

const tabs = (["nodes", "shards", "operations"] as const).map((id) => ({ id, label: t(id) }));

export function ClusterPage() {
  const [named, setTab] = useQueryParameter("tab");
  const tab = tabs.find(({ id }) => id === named)?.id ?? "nodes";
  const [plan, setPlan] = useState<{ drain?: string }>();
  const status = usePolled(readStatus, []);
  // Loaded separately: operations need the registry's leader, and the nodes must show without one.
  const operations = usePolled((signal) => api.get("/cluster/operations", { signal }), []);
  const running = operations.data?.items.filter(({ state }) => state === "running") ?? [];
  const error = status.error ?? operations.error;
  const reload = () => {
    status.reload();
    operations.reload();
  };
  return (
    <Page
      title={t("title")}
      actions={
        <Button icon={rebalanceIcon} disabled={running.length > 0} onClick={() => setPlan({})}>
          {t("rebalance")}
        </Button>
      }
    >
      <WhenLoaded result={status}>
        {(data) => (
          <div className="cluster">
            <div className="cluster-summary stack">
              {error !== undefined && <Banner tone="danger">{t("stale", { error: errorMessage(error) })}</Banner>}
              <Summary {...data} />
              {running.map((operation) => (
                <RunningOperation key={operation.id} operation={operation} shards={data.shards} onChange={reload} />
              ))}
            </div>
            <Tabs label={t("title")} tabs={tabs} selected={tab} onSelect={setTab}>
              {tab === "nodes" && (
                <NodeTable nodes={data.nodes} onDrain={(drain) => setPlan({ drain })} onChange={reload} />
              )}
              {tab === "shards" && <ShardTable {...data} />}
              {tab === "operations" && (
                <WhenLoaded result={operations}>{({ items }) => <OperationTable operations={items} />}</WhenLoaded>
              )}
            </Tabs>
          </div>
        )}
      </WhenLoaded>
      {plan && <PlanDialog drain={plan.drain} onStarted={reload} onClose={() => setPlan(undefined)} />}
    </Page>
  );
}

function Summary({ nodes, shards }: Status) {
  const count = (condition: string) => shards.filter((shard) => conditionOf(shard) === condition).length;
  const outOf = (all: number) => (some: number) => t("outOf", { some, all });
  const bytes = shards.flatMap(({ replicas }) => replicas).reduce((sum, replica) => sum + (replica.bytes ?? 0), 0);
  return (
    <>
      {nodes
        .flatMap(({ health }) => (health ? warningsOf(health) : []))
        .map((warning) => (
          <Banner key={warning} tone="warning">
            {warning}
          </Banner>
        ))}
      {nodes.length < 3 && <Banner tone="neutral">{t("tooFewNodes")}</Banner>}
      <FigureTiles>
        <FigureTile
          label={t("nodesUp")}
          value={nodes.filter(isUp).length}
          format={outOf(nodes.length)}
          thresholds={{ warning: nodes.length, direction: "below" }}
        />
        <FigureTile
          label={t("shardsServing")}
          hint={t("shardsServingHint")}
          value={shards.length - count("leaderless")}
          format={outOf(shards.length)}
          thresholds={{ critical: shards.length, direction: "below" }}
        />
        <FigureTile
          label={t("shardsDegraded")}
          hint={t("shardsDegradedHint")}
          value={count("degraded")}
          thresholds={{ warning: 0, direction: "above" }}
        />
        <FigureTile label={t("data")} value={bytes} format={formatSize} />
      </FigureTiles>
    </>
  );
}
