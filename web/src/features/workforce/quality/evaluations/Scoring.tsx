import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { ApiError, api, hasStatus, useLoad } from "../../../../shared/api";
import type { Evaluation, EvaluationAnswer, EvaluationQuestion, ScoreSheet } from "../../../../shared/api/generated";
import { DraftBanner, DraftStatus, useDraft } from "../../../../shared/editing";
import { Banner, Button, ConfirmDialog, Field, TextArea, toast } from "../../../../shared/ui";
import type { PlayerHandle } from "../player/InteractionPlayer";
import { formatScore, Sheet } from "../sheet/Sheet";
import { isAnswered, questionsOf, scoresOf, visibleQuestions } from "../sheet/scoring";
import { Layout } from "./Layout";
import { AutomaticReason, Suggestion } from "./Suggestion";
import { t } from "./texts";

const versioned = ({ sheet, revision }: Evaluation) => ({ data: sheet ?? {}, etag: String(revision) });

/** Returns what is missing for a release, by question. */
function problemsOf({ form, automatic }: Evaluation, sheet: ScoreSheet): Record<string, string> {
  const problems = visibleQuestions(form.groups, sheet).flatMap(({ id, commentRequired }) => {
    const answer = sheet.answers?.[id];
    const isOmitted = automatic?.some(({ question, omission }) => question === id && omission);
    if (!isAnswered(answer)) return isOmitted ? [] : [[id, t("needsAnswer")]];
    return commentRequired && !answer?.notApplicable && !answer?.comment?.trim() ? [[id, t("needsComment")]] : [];
  });
  return Object.fromEntries(problems);
}

/** The page of a user who scores. The answers save themselves as a draft until they are released. */
export function Scoring({ evaluation, onDone }: { evaluation: Evaluation; onDone: (next: Evaluation) => void }) {
  const { summary, form, lines } = evaluation;
  const path = { id: String(summary.id) };
  const player = useRef<PlayerHandle>(null);
  const [state, setState] = useState(summary.state);
  const draft = useDraft<ScoreSheet>({
    key: `evaluations/${summary.id}`,
    stored: versioned(evaluation),
    read: async () => {
      const current = await api.get("/evaluations/{id}", { path });
      if (!current.canScore) onDone(current);
      return versioned(current);
    },
    write: async (sheet, revision) => {
      const saved = await api
        .put("/evaluations/{id}/draft", { path, body: { sheet, revision: Number(revision) } })
        .catch((error) => {
          // The draft has changed or was released elsewhere, which `useDraft` knows as a failed precondition.
          throw hasStatus(error, 409) ? new ApiError(412, { detail: error.message }) : error;
        });
      setState(saved.summary.state);
      return String(saved.revision);
    },
  });
  const sheet = draft.value;
  const hasSuggestions = !summary.isAutomatic && questionsOf(form.groups).some(({ assistance }) => assistance);
  // An evaluation that is compared with an automatic score stays independent, unless the evaluator asks.
  const [isAssisted, setAssisted] = useState(hasSuggestions && !evaluation.isCompared);
  const suggestions = useLoad(
    async (signal) => (isAssisted ? (await api.get("/evaluations/{id}/suggestions", { path, signal })).items : []),
    [isAssisted],
  );
  const [showsProblems, setShowsProblems] = useState(false);
  const [isConfirming, setConfirming] = useState(false);
  const problems = problemsOf(evaluation, sheet);
  const { total } = scoresOf(form.groups, sheet, summary.isAutomatic);
  const step = summary.calibration ? "handIn" : summary.releasedAt ? "rescore" : "release";

  const answer = (question: string, given: EvaluationAnswer) =>
    draft.change({ ...sheet, answers: { ...sheet.answers, [question]: given } });
  const check = () => {
    if (Object.keys(problems).length > 0) {
      flushSync(() => setShowsProblems(true));
      const first = document.querySelector('.quality-question[data-invalid="true"]');
      (first?.querySelector(":checked") ? first.querySelector("textarea") : first?.querySelector("input"))?.focus();
    } else if (total === null) toast(t(summary.isAutomatic ? "tooFewAnswers" : "nothingCounts"), "warning");
    else setConfirming(true);
  };
  const release = async () => {
    const revision = Number(await draft.flush());
    onDone(await api.post("/evaluations/{id}/release", { path, body: { sheet, revision } }));
    toast(t(`${step}.done`));
  };
  const show = (line: number) => player.current?.showLine(line);
  const suggestionFor = (question: EvaluationQuestion) => {
    if (summary.isAutomatic)
      return <AutomaticReason answers={evaluation.automatic} question={question} onShow={show} />;
    const suggestion = suggestions.data?.find((each) => each.question === question.id);
    const given = sheet.answers?.[question.id];
    return (
      suggestion && (
        <Suggestion
          {...{ suggestion, question, lines }}
          isAccepted={given?.option === suggestion.option}
          onAccept={() => answer(question.id, { option: suggestion.option, comment: given?.comment })}
          onShow={show}
        />
      )
    );
  };

  const actions = (
    <>
      <DraftStatus draft={draft} />
      <Button variant="primary" onClick={check}>
        {t(step)}
      </Button>
    </>
  );
  return (
    <Layout
      evaluation={{ ...evaluation, summary: { ...summary, state } }}
      actions={actions}
      banner={<DraftBanner draft={draft} />}
      player={player}
    >
      <Sheet
        groups={form.groups}
        sheet={sheet}
        isAutomatic={summary.isAutomatic}
        onAnswer={answer}
        problems={showsProblems ? problems : undefined}
        below={suggestionFor}
      />
      {hasSuggestions && !isAssisted && (
        <Banner
          tone="neutral"
          action={
            <Button size="small" onClick={() => setAssisted(true)}>
              {t("showSuggestions")}
            </Button>
          }
        >
          {t("isCompared")}
        </Banner>
      )}
      {suggestions.error !== undefined && (
        <Banner
          tone="warning"
          action={
            <Button size="small" onClick={suggestions.reload}>
              {t("tryAgain")}
            </Button>
          }
        >
          {t("suggestionsFailed")}
        </Banner>
      )}
      <Field label={t("overallComment")} optional>
        <TextArea
          maxLength={10_000}
          value={sheet.comment ?? ""}
          onChange={({ target }) => draft.change({ ...sheet, comment: target.value || undefined })}
        />
      </Field>
      {isConfirming && (
        <ConfirmDialog
          title={t(`${step}.title`)}
          description={t(summary.isWithheld ? "rescore.hintWithheld" : `${step}.hint`, {
            agent: summary.agentName,
            score: formatScore(total),
          })}
          confirmLabel={t(step)}
          onConfirm={release}
          onClose={() => setConfirming(false)}
        />
      )}
    </Layout>
  );
}
