import hiddenIcon from "icons/eye-slash.svg";
import { api, hasStatus, useLoad } from "../../../../shared/api";
import type { Calibration, CalibrationEntry, EvaluationQuestion } from "../../../../shared/api/generated";
import { formatNumber } from "../../../../shared/text";
import {
  Badge,
  type Column,
  EmptyState,
  FigureTile,
  FigureTiles,
  LinkButton,
  numberColumn,
  Page,
  percentColumn,
  Section,
  Table,
  WhenLoaded,
} from "../../../../shared/ui";
import { StateBadge } from "../evaluations/StateBadge";
import { formatScore } from "../sheet/Sheet";
import { questionsOf, visibleQuestions } from "../sheet/scoring";
import { t } from "./texts";
import "./calibrations.css";

/** The variation between the evaluators of one interaction. */
export function Comparison({ id }: { id: string }) {
  const result = useLoad((signal) => api.get("/calibrations/{id}", { path: { id }, signal }), [id]);
  const first = result.data?.entries[0]?.evaluation;
  return (
    <Page
      title={first ? `${first.agentName} · ${first.formName}` : t("calibrations")}
      parent={{ label: t("calibrations"), to: "/quality/calibrations" }}
      actions={first && <LinkButton to={`/quality/interactions/${first.interaction}`}>{t("interaction")}</LinkButton>}
    >
      {hasStatus(result.error, 409) ? (
        <EmptyState
          icon={hiddenIcon}
          title={t("ownFirst")}
          description={t("ownFirstHint")}
          action={<LinkButton to="/quality/evaluations">{t("toDo")}</LinkButton>}
        />
      ) : (
        <WhenLoaded result={result}>{(calibration) => <Variation calibration={calibration} />}</WhenLoaded>
      )}
    </Page>
  );
}

type Entry = CalibrationEntry & { id: string };

const signed = (value: number) => `${value > 0 ? "+" : ""}${formatNumber(value)}`;

const evaluatorColumns: Column<Entry>[] = [
  { header: t("evaluator"), cell: ({ evaluation }) => evaluation.evaluatorName },
  { header: t("state"), cell: ({ evaluation }) => <StateBadge {...evaluation} />, secondary: true },
  percentColumn(t("score"), ({ evaluation }) => evaluation.score),
  numberColumn(t("deviation"), ({ deviation }) => deviation, signed),
];

function Variation({ calibration }: { calibration: Calibration }) {
  const { form, mean, standardDeviation, range, agreement } = calibration;
  const entries = calibration.entries.map((entry) => ({ ...entry, id: entry.evaluation.evaluator }));
  const answerColumns = entries.flatMap(({ id, evaluation, sheet }): Column<EvaluationQuestion>[] => {
    if (!sheet) return [];
    const visible = visibleQuestions(form.groups, sheet);
    const cell = (question: EvaluationQuestion) => {
      const answer = visible.includes(question) ? sheet.answers?.[question.id] : undefined;
      return (
        <>
          {answer?.notApplicable ? t("notApplicable") : (question.options?.[answer?.option ?? -1]?.text ?? "–")}
          {answer?.comment && <p className="muted">{answer.comment}</p>}
        </>
      );
    };
    return [{ id, header: evaluation.evaluatorName, cell, footer: sheet.comment ?? undefined }];
  });
  const asked = new Set(entries.flatMap(({ sheet }) => (sheet ? visibleQuestions(form.groups, sheet) : [])));
  const questions = questionsOf(form.groups).filter((question) => asked.has(question));
  const hasComments = entries.some(({ sheet }) => sheet?.comment);
  const columns: Column<EvaluationQuestion>[] = [
    { header: t("question"), cell: ({ text }) => text, footer: hasComments ? t("overallComment") : undefined },
    {
      header: t("agreement"),
      cell: ({ id }) => (
        <Badge tone={agreement[id] === 100 ? "success" : "warning"}>{formatScore(agreement[id])}</Badge>
      ),
      sortBy: ({ id }) => agreement[id],
    },
    ...answerColumns,
  ];
  return (
    <div className="quality-calibration stack">
      <FigureTiles>
        <FigureTile label={t("mean")} value={mean ?? null} format={formatScore} />
        <FigureTile
          label={t("standardDeviation")}
          hint={t("standardDeviationHint")}
          value={standardDeviation ?? null}
        />
        <FigureTile label={t("range")} hint={t("rangeHint")} value={range ?? null} />
      </FigureTiles>
      <Section title={t("evaluators")}>
        <Table label={t("evaluators")} columns={evaluatorColumns} rows={entries} />
      </Section>
      {answerColumns.length > 0 && (
        <Section title={t("answers")} description={t("answersAbout")}>
          <Table label={t("answers")} columns={columns} rows={questions} scrolls />
        </Section>
      )}
    </div>
  );
}
