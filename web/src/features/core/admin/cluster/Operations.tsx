import operationIcon from "icons/shuffle.svg";
import { useState } from "react";
import { api } from "../../../../shared/api";
import type { OperationSummary, Shard } from "../../../../shared/api/generated";
import { formatDateTime, formatDuration } from "../../../../shared/text";
import {
  Badge,
  Button,
  type Column,
  ConfirmDialog,
  EmptyState,
  ProgressBar,
  Section,
  Table,
} from "../../../../shared/ui";
import { t } from "./texts";

const titleOf = ({ kind, node }: OperationSummary) => [t(`kind.${kind}`), node].filter(Boolean).join(" ");
const movesOf = ({ done, moves }: OperationSummary) => t("movesDone", { done, count: moves });

interface RunningOperationProps {
  operation: OperationSummary;
  shards: Shard[];
  onChange: () => void;
}

export function RunningOperation({ operation, shards, onChange }: RunningOperationProps) {
  const [isStopping, setStopping] = useState(false);
  const { id, moves, waiting, running } = operation;
  const moving = shards.filter(({ movingTo }) => movingTo?.length).map(({ shard }) => shard);
  const stop = () => api.post("/cluster/operations/{id}/cancel", { path: { id }, body: {} }).then(onChange);
  return (
    <Section title={titleOf(operation)} description={t("runningHint")}>
      <ProgressBar label={titleOf(operation)} value={(moves - waiting - running) / moves} />
      <div className="cluster-progress row">
        <p>{movesOf(operation)}</p>
        {moving.length > 0 && (
          <p className="muted">{t("movingNow", { count: moving.length, shards: moving.join(", ") })}</p>
        )}
        <Button size="small" onClick={() => setStopping(true)}>
          {t("stop")}
        </Button>
      </div>
      {isStopping && (
        <ConfirmDialog
          title={t("stopTitle")}
          description={t("stopHint")}
          confirmLabel={t("stop")}
          onConfirm={stop}
          onClose={() => setStopping(false)}
        />
      )}
    </Section>
  );
}

const tones = { running: "accent", done: "success", cancelled: "neutral" } as const;

const columns: Column<OperationSummary>[] = [
  {
    header: t("operation"),
    cell: (operation) => (
      <>
        {titleOf(operation)} <span className="muted">{operation.id}</span>
      </>
    ),
  },
  { header: t("state"), cell: ({ state }) => <Badge tone={tones[state]}>{t(`operation.${state}`)}</Badge> },
  { header: t("progress"), cell: movesOf },
  {
    id: "started",
    header: t("started"),
    sortBy: ({ createdAt }) => Date.parse(createdAt),
    cell: ({ createdAt }) => formatDateTime(createdAt),
  },
  {
    header: t("duration"),
    numeric: true,
    cell: ({ createdAt, endedAt }) => endedAt && formatDuration((Date.parse(endedAt) - Date.parse(createdAt)) / 1000),
  },
];

export function OperationTable({ operations }: { operations: OperationSummary[] }) {
  if (operations.length === 0)
    return <EmptyState icon={operationIcon} title={t("noOperations")} description={t("noOperationsHint")} />;
  return <Table label={t("operations")} columns={columns} rows={operations} sort="-started" scrolls />;
}
