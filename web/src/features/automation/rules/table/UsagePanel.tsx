import refreshIcon from "icons/arrow-repeat.svg";
import usageIcon from "icons/bar-chart.svg";
import { formatDateTime, formatNumber, formatPercent } from "../../../../shared/text";
import { Button, EmptyState, WhenLoaded } from "../../../../shared/ui";
import type { Summary } from "../model";
import { t } from "../texts";
import { RowLinks } from "./RowLinks";
import type { useUsage } from "./useFeedback";

type UsagePanelProps = ReturnType<typeof useUsage> & { summary: Summary; showRow: (row: number) => void };

export function UsagePanel({ usage, hits, summary, showRow }: UsagePanelProps) {
  const versions = (usage.data?.versions ?? [])
    .filter(({ evaluations }) => evaluations > 0)
    .sort((a, b) => b.version - a.version);
  const neverHit = hits.flatMap((count, row) => (count === 0 ? [row] : []));
  const sections = versions.map(({ version, evaluations, noMatchShare, failed, latency, lastEvaluatedAt }) => (
    <section key={version}>
      <h2>{t("version", { version })}</h2>
      <dl className="rules-facts">
        {[
          [t("evaluations"), formatNumber(evaluations)],
          [t("noMatch"), formatPercent(100 * noMatchShare)],
          [t("failures"), formatNumber(failed)],
          [t("latency"), t("microseconds", { value: latency.p99Microseconds })],
          [t("lastUsed"), lastEvaluatedAt && formatDateTime(lastEvaluatedAt)],
        ].map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
        {version === summary.publishedVersion && neverHit.length > 0 && (
          <div>
            <dt>{t("neverHit")}</dt>
            <dd className="rules-wrap">
              <RowLinks rows={neverHit} showRow={showRow} />
            </dd>
          </div>
        )}
      </dl>
    </section>
  ));
  return (
    <WhenLoaded result={usage}>
      {(data) => (
        <div className="rules-pane stack">
          {sections.length > 0 ? (
            sections
          ) : (
            <EmptyState icon={usageIcon} title={t("noUsage")} description={t("noUsageHint")} />
          )}
          {summary.usedBy.length > 0 && (
            <p className="muted">{t("routesFor", { names: summary.usedBy.map(({ id }) => id).join(", ") })}</p>
          )}
          {data && (
            <Button icon={refreshIcon} busy={usage.loading} onClick={usage.reload}>
              {t("refresh")}
            </Button>
          )}
        </div>
      )}
    </WhenLoaded>
  );
}
