import { api } from "../../../../shared/api";
import type { NodeHealth, Shard } from "../../../../shared/api/generated";
import { t } from "./texts";

export async function readStatus(signal: AbortSignal) {
  const [cluster, shards, health] = await Promise.all([
    api.get("/cluster", { signal }),
    api.get("/cluster/shards", { signal }),
    api.get("/cluster/health", { signal }),
  ]);
  const nodes = cluster.nodes.map((node) => ({ ...node, health: health.items.find((each) => each.node === node.id) }));
  return { nodes, shards: shards.items };
}

export type Status = Awaited<ReturnType<typeof readStatus>>;
export type NodeStatus = Status["nodes"][number];

export const isUp = ({ state, health }: NodeStatus) => state === "alive" && health?.reachable === true;

export function conditionOf({ leader, movingTo, replicas }: Shard) {
  if (!leader) return "leaderless";
  if (movingTo?.length) return "moving";
  return replicas.every(({ condition }) => condition === "intact") ? "healthy" : "degraded";
}

const certificateWarningDays = 30;

/** Returns the problems of a node as sentences. */
export function warningsOf(health: NodeHealth): string[] {
  const { node, duty } = health;
  if (!health.reachable) return [t("warning.unreachable", { node })];
  const days = Math.min(
    ...[health.certificateDaysLeft, health.authorityDaysLeft, health.httpsCertificateDaysLeft].map(
      (left) => left ?? Infinity,
    ),
  );
  const warnings = (health.reloadFailures ?? []).map((failure) => t("warning.reload", { node, failure }));
  if (duty && duty !== "leads" && duty !== "drains") warnings.push(t(`warning.${duty}`, { node }));
  if (days < certificateWarningDays)
    warnings.push(t("warning.certificate", { node, count: Math.max(0, Math.floor(days)) }));
  return warnings;
}

export function formatSize(bytes: number): string {
  if (bytes < 1e6) return t("kilobytes", { size: Math.ceil(bytes / 1e3) });
  return bytes < 1e9 ? t("megabytes", { size: bytes / 1e6 }) : t("gigabytes", { size: bytes / 1e9 });
}
