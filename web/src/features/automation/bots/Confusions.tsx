import refreshIcon from "icons/arrow-repeat.svg";
import removeIcon from "icons/x-lg.svg";
import { useState } from "react";
import { api, useLoad } from "../../../shared/api";
import type { IntentEvaluation } from "../../../shared/api/generated";
import type { Editor } from "../../../shared/editing";
import { formatPercent } from "../../../shared/text";
import { Button, IconButton, Section, Skeleton } from "../../../shared/ui";
import { DraftFailure } from "./DraftFailure";
import { trialOf } from "./documents";
import { showIntent } from "./Intents";
import { type Draft, intentsOf, positionOf, titleIn, withExamples } from "./model";
import { t } from "./texts";

const initialPairs = 5;

/** The examples that the bot gets wrong when it is trained without them. */
export function Confusions({ editor }: { editor: Editor<Draft> }) {
  const analysis = useLoad((signal) => api.post("/bot-analyses", { body: trialOf(editor.document), signal }), []);
  const [showsAll, setShowsAll] = useState(false);
  const { data, error } = analysis;
  const pairs = (data?.confused ?? []).map((pair) => (
    <Pair key={`${pair.expected} ${pair.predicted}`} editor={editor} {...pair} />
  ));
  return (
    <Section title={t("confused")} description={t("confusedAbout")}>
      {error !== undefined && <DraftFailure editor={editor} error={error} onRetry={analysis.reload} />}
      {error === undefined && !data && <Skeleton />}
      {data && (
        <div className="bots-line">
          <strong>
            {data.sentences > 0
              ? t("accuracy", { percent: formatPercent(100 * data.accuracy), count: data.sentences })
              : t("tooFewExamples")}
          </strong>
          <Button size="small" icon={refreshIcon} busy={analysis.loading} onClick={analysis.reload}>
            {t("checkAgain")}
          </Button>
        </div>
      )}
      {pairs.length > 0 && (
        <div>
          {showsAll ? pairs : pairs.slice(0, initialPairs)}
          {!showsAll && pairs.length > initialPairs && (
            <Button variant="ghost" size="small" onClick={() => setShowsAll(true)}>
              {t("morePairs", { count: pairs.length - initialPairs })}
            </Button>
          )}
        </div>
      )}
    </Section>
  );
}

type PairProps = IntentEvaluation["confused"][number] & { editor: Editor<Draft> };

function Pair({ editor, expected, predicted, count, sentences }: PairProps) {
  const bot = editor.document;
  const [own, other] = [positionOf(bot, expected), positionOf(bot, predicted)];
  const titles = { expected: titleIn(bot, expected), predicted: titleIn(bot, predicted) };
  const remaining = sentences.filter((sentence) => intentsOf(bot)[own]?.examples?.includes(sentence));
  if (remaining.length === 0) return null;
  return (
    <details className="bots-pair">
      <summary>
        {t("mistakenFor", titles)} <span className="muted">{t("exampleCount", { count })}</span>
      </summary>
      <ul>
        {remaining.map((sentence) => (
          <li key={sentence} className="bots-line">
            <span dir="auto">{sentence}</span>
            {other >= 0 && (
              <Button variant="ghost" size="small" onClick={() => editor.set("", withExamples(bot, [sentence], other))}>
                {t("moveTo", { title: titles.predicted })}
              </Button>
            )}
            <IconButton
              size="small"
              icon={removeIcon}
              label={t("removeExample")}
              onClick={() => editor.set("", withExamples(bot, [sentence]))}
            />
          </li>
        ))}
      </ul>
      <Button size="small" onClick={() => showIntent(own)}>
        {t("addExamples", { title: titles.expected })}
      </Button>
    </details>
  );
}
