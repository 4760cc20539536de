import { useMemo, useState } from "react";
import { api, errorMessage, useLoad } from "../../../../shared/api";
import type { FlowRun, FlowStatistics } from "../../../../shared/api/generated";
import { useQueryParameter } from "../../../../shared/router";
import { formatPercent } from "../../../../shared/text";
import { Banner, ProgressBar, WhenLoaded } from "../../../../shared/ui";
import { FlowGraph } from "../graph/FlowGraph";
import { type Overlay, runOverlay, startExit } from "../graph/overlay";
import { type Catalogue, exitKey, startId } from "../model/document";
import { type Choices, loadVersion } from "../server";
import { t } from "../texts";
import { type RunFilter, RunList } from "./RunList";

interface PathsProps {
  filter: RunFilter;
  statistics: FlowStatistics;
  catalogue: Catalogue;
  choices: Choices;
}

function countsOverlay({ totals, steps }: FlowStatistics): Overlay {
  const counts = new Map(
    steps.flatMap(({ step, exits }) =>
      Object.entries(exits).map(([path, count]) => [exitKey({ step, path }), count] as const),
    ),
  );
  const badges = steps.flatMap(({ step, entered, abandoned, failed }) =>
    (
      [
        ["warning", "leftCount", abandoned],
        ["danger", "failedCount", failed],
        ["accent", "visitCount", entered],
      ] as const
    )
      .filter(([, , count]) => count > 0)
      .map(([tone, text, count]) => ({ step, tone, text: t(text, { count }) })),
  );
  return { counts: counts.set(startExit, totals.runs), badges };
}

/** The graph with its counts, or with the path of one run. */
export function Paths({ filter, statistics, catalogue, choices }: PathsProps) {
  const [step, setStep] = useQueryParameter("step");
  const [run, setRun] = useState<FlowRun>();
  const version = run?.version ?? filter.version ?? statistics.versions.at(-1)?.version ?? "latest";
  const flow = useLoad((signal) => loadVersion(filter.flow, version, signal), [version]);
  const detail = useLoad(
    async (signal) => run && api.get("/flow-runs/{id}", { path: { id: run.id }, signal }),
    [run?.id],
  );
  const visits = detail.data?.path?.filter((visit) => visit.flow === filter.flow);
  const counts = useMemo(() => countsOverlay(statistics), [statistics]);
  const select = (id: string) => {
    setStep(id === startId || id === step ? "" : id);
    setRun(undefined);
  };

  return (
    <div className="flows-workspace">
      <div className="flows-stage">
        {detail.error !== undefined && (
          <Banner tone="danger" flush>
            {errorMessage(detail.error)}
          </Banner>
        )}
        {!run && statistics.versions.length > 1 && (
          <Banner tone="neutral" flush>
            {t("mixedVersions", { version })}
          </Banner>
        )}
        <WhenLoaded result={flow}>
          {(document) => (
            <FlowGraph
              flow={document}
              catalogue={catalogue}
              choices={choices}
              overlay={visits ? runOverlay(visits) : counts}
              selected={step || undefined}
              onSelect={select}
            />
          )}
        </WhenLoaded>
      </div>
      <div className="flows-panel">
        <Losses steps={statistics.steps} step={step} select={select} />
        <RunList
          key={JSON.stringify(statistics.totals)}
          filter={{ ...filter, step }}
          selected={detail.data ?? run}
          onSelect={setRun}
        />
      </div>
    </div>
  );
}

function Losses({
  steps,
  step,
  select,
}: {
  steps: FlowStatistics["steps"];
  step: string;
  select: (id: string) => void;
}) {
  const losses = steps.filter(({ abandoned }) => abandoned > 0).sort((a, b) => b.abandoned - a.abandoned);
  return (
    <section className="flows-section" aria-label={t("whereLeft")}>
      <h2>{t("whereLeft")}</h2>
      {losses.length === 0 && <p className="muted">{t("noneLeft")}</p>}
      {losses.map(({ step: id, entered, abandoned }) => (
        <div key={id}>
          <button type="button" className="flows-report-row" aria-pressed={id === step} onClick={() => select(id)}>
            <span className="truncate">{id}</span>
            <span className="muted">
              {t("lossShare", { abandoned, entered, share: formatPercent((100 * abandoned) / entered) })}
            </span>
          </button>
          <ProgressBar label={id} tone="warning" value={abandoned / entered} />
        </div>
      ))}
    </section>
  );
}
