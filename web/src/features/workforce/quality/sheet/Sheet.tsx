import commentIcon from "icons/chat-left-text.svg";
import { type ReactNode, useId, useState } from "react";
import type {
  EvaluationAnswer,
  EvaluationGroup,
  EvaluationQuestion,
  ScoreSheet,
} from "../../../../shared/api/generated";
import { formatPercent } from "../../../../shared/text";
import { Badge, Field, IconButton, TextArea } from "../../../../shared/ui";
import { Choices } from "./Choices";
import { isAnswered, scoresOf, visibleQuestions } from "./scoring";
import { t } from "./texts";
import "./sheet.css";

export const formatScore = (score?: number | null) => (typeof score === "number" ? formatPercent(score) : "–");

interface SheetProps {
  /** With all options and weights. */
  groups: readonly EvaluationGroup[];
  sheet: ScoreSheet;
  isAutomatic?: boolean;
  /** Absent where the answers cannot be changed. */
  onAnswer?: (question: string, answer: EvaluationAnswer) => void;
  /** Messages by question. */
  problems?: Readonly<Record<string, string>>;
  /** Draws something below a question's answers. */
  below?: (question: EvaluationQuestion) => ReactNode;
}

/** A form's questions with their answers, below the running score. */
export function Sheet({ groups, sheet, isAutomatic, onAnswer, problems, below }: SheetProps) {
  const visible = visibleQuestions(groups, sheet);
  const scores = scoresOf(groups, sheet, isAutomatic);
  const answered = visible.filter(({ id }) => isAnswered(sheet.answers?.[id])).length;
  return (
    <div className="quality-sheet">
      <div className="quality-sheet-scores">
        <Score label={t("total")} value={scores.total} />
        {visible.some(({ critical }) => critical) && <Score label={t("criticalScore")} value={scores.critical} />}
        <div className="muted">
          {scores.isFatal && <Badge tone="danger">{t("fatalFailed")}</Badge>}
          {onAnswer && <p>{t("answered", { answered, count: visible.length })}</p>}
        </div>
      </div>
      {[...groups.entries()].map(([index, { name, weight, questions }]) => {
        const shown = questions.filter((question) => visible.includes(question));
        if (shown.length === 0) return null;
        return (
          <section key={index}>
            <header className="row">
              <h2>{name || t("untitled")}</h2>
              <small className="muted">{t("weight", { weight: formatScore(weight) })}</small>
              <strong>{formatScore(scores.groups[index]?.score)}</strong>
            </header>
            {shown.map((question) => (
              <Question
                key={question.id}
                question={question}
                answer={sheet.answers?.[question.id] ?? {}}
                onAnswer={onAnswer && ((answer) => onAnswer(question.id, answer))}
                problem={problems?.[question.id]}
              >
                {below?.(question)}
              </Question>
            ))}
          </section>
        );
      })}
    </div>
  );
}

function Score({ label, value }: { label: string; value?: number | null }) {
  const id = useId();
  return (
    <div>
      <label className="muted" htmlFor={id}>
        {label}
      </label>
      <output id={id}>{formatScore(value)}</output>
    </div>
  );
}

interface QuestionProps {
  question: EvaluationQuestion;
  answer: EvaluationAnswer;
  onAnswer?: (answer: EvaluationAnswer) => void;
  problem?: string;
  children: ReactNode;
}

function Question({ question, answer, onAnswer, problem, children }: QuestionProps) {
  const id = useId();
  const [wantsComment, setWantsComment] = useState(false);
  const { text, help, critical, fatal, commentRequired, allowsNotApplicable } = question;
  const { comment } = answer;
  const labels = question.options?.map((option) => option.text || t("untitled")) ?? [];
  const choose = (option: number) =>
    onAnswer?.(option < labels.length ? { option, comment } : { notApplicable: true, comment });
  const hasCommentField = onAnswer && (wantsComment || commentRequired || !!comment);
  return (
    <fieldset
      className="quality-question"
      aria-labelledby={id}
      aria-describedby={`${id}-notes`}
      data-invalid={!!problem}
    >
      <div className="row">
        <strong id={id}>{text || t("untitled")}</strong>
        {critical && <Badge tone="warning">{t("critical")}</Badge>}
        {fatal && <Badge tone="danger">{t("fatal")}</Badge>}
      </div>
      <div id={`${id}-notes`} className="ui-field-notes">
        {help && <p>{help}</p>}
        {problem && <p className="ui-field-error">{problem}</p>}
      </div>
      <div className="row">
        <Choices
          labels={allowsNotApplicable ? [...labels, t("notApplicable")] : labels}
          chosen={answer.notApplicable ? labels.length : answer.option}
          onChoose={onAnswer && choose}
        />
        {onAnswer && !hasCommentField && (
          <IconButton icon={commentIcon} label={t("addComment")} onClick={() => setWantsComment(true)} />
        )}
      </div>
      {children}
      {hasCommentField && (
        <Field label={t("comment")} hideLabel>
          <TextArea
            rows={2}
            maxLength={2000}
            autoFocus={wantsComment}
            placeholder={t(commentRequired ? "requiredComment" : "comment")}
            value={comment ?? ""}
            onChange={({ target }) => {
              setWantsComment(true);
              onAnswer({ ...answer, comment: target.value || undefined });
            }}
          />
        </Field>
      )}
      {!onAnswer && comment && <p className="quality-comment">{comment}</p>}
    </fieldset>
  );
}
