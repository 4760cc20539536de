import type { Shard } from "../../../../shared/api/generated";
import { formatNumber } from "../../../../shared/text";
import { Badge, type Column, Table } from "../../../../shared/ui";
import { conditionOf, formatSize, type Status } from "./status";
import { t } from "./texts";

const tones = { leaderless: "danger", degraded: "warning", moving: "accent", healthy: "success" } as const;

const largest = ({ replicas }: Shard, field: "lag" | "bytes") =>
  Math.max(0, ...replicas.map((replica) => replica[field] ?? 0));

/** A row for each shard and a column for each node, with the shards that need attention first. */
export function ShardTable({ nodes, shards }: Status) {
  const columns: Column<Shard>[] = [
    { header: t("shard"), sortBy: ({ shard }) => shard, cell: ({ shard }) => shard },
    {
      header: t("state"),
      sortBy: (shard) => Object.keys(tones).indexOf(conditionOf(shard)),
      cell: (shard) => <Badge tone={tones[conditionOf(shard)]}>{t(`shard.${conditionOf(shard)}`)}</Badge>,
    },
    ...nodes.map(({ id }) => ({
      id: `node.${id}`,
      header: id,
      cell: (shard: Shard) => <Replica shard={shard} node={id} />,
    })),
    {
      header: t("lag"),
      hint: t("lagHint"),
      numeric: true,
      sortBy: (shard) => largest(shard, "lag"),
      cell: (shard) => formatNumber(largest(shard, "lag")),
    },
    {
      header: t("size"),
      numeric: true,
      sortBy: (shard) => largest(shard, "bytes"),
      cell: (shard) => formatSize(largest(shard, "bytes")),
    },
  ];
  return (
    <Table
      label={t("shards")}
      columns={columns}
      rows={shards.map((shard) => ({ ...shard, id: `${shard.shard}` }))}
      sort={t("state")}
      scrolls
    />
  );
}

function Replica({ shard, node }: { shard: Shard; node: string }) {
  const replica = shard.replicas.find((each) => each.node === node);
  if (!replica) return null;
  if (replica.condition !== "intact") return <Badge tone="warning">{t(`replica.${replica.condition}`)}</Badge>;
  if (shard.leader === node) return <Badge tone="accent">{t("replica.leader")}</Badge>;
  return <span className="muted">{t(replica.role === "learner" ? "replica.learner" : "replica.follower")}</span>;
}
