import { useRef, useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { Evaluation } from "../../../../shared/api/generated";
import { Button, WhenLoaded } from "../../../../shared/ui";
import type { PlayerHandle } from "../player/InteractionPlayer";
import { Sheet } from "../sheet/Sheet";
import { Layout } from "./Layout";
import { Respond } from "./Respond";
import { Scoring } from "./Scoring";
import { AutomaticReason } from "./Suggestion";
import { t } from "./texts";

export function EvaluationPage({ id }: { id: string }) {
  const result = useLoad((signal) => api.get("/evaluations/{id}", { path: { id }, signal }), [id]);
  return <WhenLoaded result={result}>{(initial) => <Loaded initial={initial} />}</WhenLoaded>;
}

function Loaded({ initial }: { initial: Evaluation }) {
  const [evaluation, setEvaluation] = useState(initial);
  const { summary, form, sheet, scores, canScore, canRespond, automatic } = evaluation;
  const player = useRef<PlayerHandle>(null);
  // A released evaluation opens for reading, unless it awaits a review or has a draft with another score.
  const isDue = !summary.releasedAt || summary.state === "disputed" || scores?.total !== summary.score;
  const [isRescoring, setRescoring] = useState(false);
  const finish = (next: Evaluation) => {
    setEvaluation(next);
    setRescoring(false);
  };
  if (canScore && (isDue || isRescoring)) return <Scoring evaluation={evaluation} onDone={finish} />;
  const actions = canScore && (
    <Button onClick={() => setRescoring(true)}>{t(summary.isAutomatic ? "correct" : "startRescoring")}</Button>
  );
  return (
    <Layout evaluation={evaluation} actions={actions} player={player}>
      {sheet ? (
        <Sheet
          groups={form.groups}
          sheet={sheet}
          isAutomatic={summary.isAutomatic}
          below={(question) => (
            <AutomaticReason
              answers={automatic}
              question={question}
              onShow={(line) => player.current?.showLine(line)}
            />
          )}
        />
      ) : (
        <p className="muted">
          {summary.isAutomatic ? t("waiting") : t("notReleased", { evaluator: summary.evaluatorName })}
        </p>
      )}
      {sheet?.comment && (
        <div>
          <h2>{t("overallComment")}</h2>
          <p className="quality-comment">{sheet.comment}</p>
        </div>
      )}
      {canRespond && <Respond evaluation={evaluation} onDone={finish} />}
    </Layout>
  );
}
