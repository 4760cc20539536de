import type { PointBand, PointObjective } from "../../../../shared/api/generated";
import { type Unit, unitFormats } from "../../../../shared/ui";
import { t } from "./texts";

export type Metric = PointObjective["metric"];

export const metricUnits: Record<Metric, Unit> = {
  handled: "count",
  averageHandleSeconds: "seconds",
  averageTalkSeconds: "seconds",
  averageHoldSeconds: "seconds",
  averageAfterContactWorkSeconds: "seconds",
  transferRate: "percent",
  promptRate: "percent",
  occupancy: "percent",
  adherence: "percent",
  conformance: "percent",
  averageScore: "count",
  satisfaction: "count",
  nps: "count",
};

export const metricName = (metric: Metric) => t(`metric.${metric}`);

export function describeBand({ atLeast, atMost }: PointBand, metric: Metric): string {
  const [low, high] = [atLeast, atMost].map(
    (limit) => typeof limit === "number" && unitFormats[metricUnits[metric]](limit),
  );
  if (low) return high ? t("between", { low, high }) : t("atLeast", { low });
  return high ? t("atMost", { high }) : t("otherwise");
}
