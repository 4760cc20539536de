import { api, errorMessage, useAction, useLoad, useServerNow, useSession } from "../../../../shared/api";
import type { OutcomeModelReport, ScoreAccuracy, SiteOutcome } from "../../../../shared/api/generated";
import { ScoreReasons } from "../../../../shared/conversation";
import { mayEdit, readAll } from "../../../../shared/editing";
import { Link } from "../../../../shared/router";
import { formatPercent, formatRelative } from "../../../../shared/text";
import {
  Banner,
  BarChart,
  Button,
  FigureTile,
  FigureTiles,
  ReportColumns,
  toast,
  WhenLoaded,
} from "../../../../shared/ui";
import { outcomes } from "../kinds";
import { NoneYet, SitePage } from "../SitePage";
import { t as areaText } from "../texts";
import { t } from "./texts";

export function ScoresPage() {
  const all = useLoad((signal) => readAll<SiteOutcome>(outcomes.id, signal), []);
  const list = (own: SiteOutcome[]) => (
    <div className="engagement-scores stack">
      {own.length === 0 ? <NoneYet kind={outcomes} /> : own.map((each) => <Score key={each.id} outcome={each} />)}
    </div>
  );
  return (
    <SitePage title={areaText("scores")}>
      {({ id }) => <WhenLoaded result={all}>{(items) => list(items.filter(({ site }) => site === id))}</WhenLoaded>}
    </SitePage>
  );
}

function Score({ outcome }: { outcome: SiteOutcome }) {
  const { id, name } = outcome;
  const model = useLoad((signal) => api.get("/site-outcomes/{id}/model", { path: { id }, signal }), [id]);
  const train = useAction(async () => {
    const { problem } = await api.post("/site-outcomes/{id}/model", { path: { id } });
    model.reload();
    toast(problem ?? t("trained"), problem ? "warning" : undefined);
  });
  const mayTrain = mayEdit(outcomes, outcome, useSession());
  const now = useServerNow(60_000);
  const trainedAt = model.data?.trainedAt;
  return (
    <section className="ui-section stack" aria-label={name}>
      <div className="engagement-heading row">
        <h2>{name}</h2>
        {trainedAt && <span className="muted">{t("trainedAt", { time: formatRelative(trainedAt, now) })}</span>}
        <Link to={`${outcomes.path}/${id}`}>{t("settings")}</Link>
        {mayTrain && (
          <Button busy={train.busy} onClick={() => train.run()}>
            {t("trainNow")}
          </Button>
        )}
      </div>
      {train.error !== undefined && <Banner tone="danger">{errorMessage(train.error)}</Banner>}
      <WhenLoaded result={model}>{(report) => <Model name={name} {...report} />}</WhenLoaded>
    </section>
  );
}

function Model({ name, visits, reached, accuracy, reasons, problem }: OutcomeModelReport & { name: string }) {
  if (!accuracy) return <Banner tone="neutral">{problem}</Banner>;
  return (
    <>
      <FigureTiles>
        <FigureTile label={t("visits")} hint={t("visitsHint")} value={visits} />
        <FigureTile
          label={t("reached")}
          value={reached}
          note={t("ofVisits", { percent: formatPercent((100 * reached) / visits) })}
        />
        <FigureTile
          label={t("calibrationError")}
          hint={t("calibrationHint")}
          value={100 * accuracy.calibrationError}
          format={(points) => t("points", { points })}
        />
        <FigureTile label={t("skill")} hint={t("skillHint")} value={100 * accuracy.skill} format={formatPercent} />
      </FigureTiles>
      <ReportColumns>
        <div className="engagement-part">
          <h3>{t("calibration")}</h3>
          <p className="muted">{t("calibrationAbout", { visits: accuracy.visits })}</p>
          <Calibration name={name} bands={accuracy.bands} />
        </div>
        <div className="engagement-part">
          <h3>{t("reasons")}</h3>
          <p className="muted">{t(reasons.length > 0 ? "reasonsAbout" : "noReasons")}</p>
          <ScoreReasons reasons={reasons} withOdds />
        </div>
      </ReportColumns>
    </>
  );
}

function Calibration({ name, bands }: { name: string; bands: ScoreAccuracy["bands"] }) {
  const rangeOf = (predicted: number) => {
    const start = 10 * Math.min(9, Math.floor(10 * predicted));
    return `${start}–${formatPercent(start + 10)}`;
  };
  return (
    <BarChart
      label={t("calibrationOf", { name })}
      unit="percent"
      categories={bands.map(({ predicted, moments }) => t("bandOf", { range: rangeOf(predicted), count: moments }))}
      ticks={bands.map(({ predicted }) => rangeOf(predicted))}
      series={(["predicted", "observed"] as const).map((id) => ({
        id,
        label: t(id),
        values: bands.map((band) => 100 * band[id]),
      }))}
    />
  );
}
