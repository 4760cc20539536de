import modelIcon from "icons/stars.svg";
import topicIcon from "icons/tag.svg";
import type { AnswerSuggestion, EvaluationQuestion, TranscriptLine } from "../../../../shared/api/generated";
import { Button, Icon } from "../../../../shared/ui";
import { t } from "./texts";

interface SuggestionProps {
  suggestion: AnswerSuggestion;
  question: EvaluationQuestion;
  lines: readonly TranscriptLine[];
  isAccepted: boolean;
  onAccept: () => void;
  onShow: (line: number) => void;
}

/** A suggested answer with the passages that support it. It counts only once the evaluator accepts it. */
export function Suggestion({ suggestion, question, lines, isAccepted, onAccept, onShow }: SuggestionProps) {
  const { source, option } = suggestion;
  return (
    <div className="quality-suggestion">
      <div className="row">
        <Icon icon={source === "model" ? modelIcon : topicIcon} />
        <span>{t(`suggestion.${source}`, { answer: question.options?.[option]?.text ?? "" })}</span>
        <Button size="small" disabled={isAccepted} onClick={onAccept}>
          {t(isAccepted ? "accepted" : "accept")}
        </Button>
      </div>
      {suggestion.lines.map((line) => (
        <button
          key={line}
          type="button"
          className="quality-passage"
          title={t("showPassage")}
          onClick={() => onShow(line)}
        >
          <q>{lines[line]?.text}</q>
        </button>
      ))}
      {suggestion.lines.length === 0 && <p>{t("noPassage")}</p>}
    </div>
  );
}
