import { useContext, useEffect, useRef } from "react";
import type { EvaluationGroup, EvaluationOption, EvaluationQuestion } from "../../../../shared/api/generated";
import { FlagField, FormContext, Rows, SelectField, TextField, useValue, withValue } from "../../../../shared/editing";
import { Badge, Field, Input } from "../../../../shared/ui";
import { defaultMaximum, optionsOf, yesAndNo } from "../sheet/scoring";
import { Assistance, Condition } from "./dependencies";
import { type References, withMovedAnswers } from "./model";
import { t } from "./texts";

const types = (["yesNo", "choice", "range"] as const).map((id) => [id, t(`type.${id}`)] as const);
const flags = ["critical", "fatal", "allowsNotApplicable", "commentRequired"] as const;

export function QuestionFields({ at, references }: { at: string; references: References }) {
  const form = useContext(FormContext);
  const { value: groups = [] } = useValue<EvaluationGroup[]>("/groups");
  const { value: question } = useValue<EvaluationQuestion>(at);
  const details = useRef<HTMLDetailsElement>(null);
  const open = () => details.current?.setAttribute("open", "");
  const hasHiddenError = Object.keys(form.errors).some((each) => each.startsWith(`${at}/`) && each !== `${at}/text`);
  useEffect(() => {
    if (hasHiddenError) open();
  });
  if (!question) return null;

  const [type, options] = [question.type ?? "yesNo", optionsOf(question)];
  const changeType = (next: string) => {
    // A choice starts with the answers that the question has.
    if (next !== "choice")
      form.set(
        "/groups",
        withMovedAnswers(groups, question.id, () => undefined),
      );
    form.set(`${at}/type`, next);
    form.set(`${at}/options`, next === "choice" ? options : next === "yesNo" ? yesAndNo : []);
    open();
  };
  const removeAnswer = (remaining: EvaluationOption[]) => {
    const move = (position: number) => [...remaining.entries()].find(([, each]) => each === options[position])?.[0];
    form.set("/groups", withMovedAnswers(groups, question.id, move));
    form.set(`${at}/options`, remaining);
  };
  // The draft may leave out Yes and No, so both are written.
  const setPoints = (position: number, text: string) =>
    form.set(`${at}/options`, withValue(options, `/${position}/value`, text ? Number(text) : undefined));
  const marks = [
    ...flags.filter((flag) => question[flag]),
    ...(question.visibleIf ? (["conditional"] as const) : []),
    ...(question.assistance ? (["assisted"] as const) : []),
  ];
  return (
    <>
      <div className="quality-form-pair">
        <TextField at={`${at}/text`} label={t("question")} hideLabel />
        <SelectField at={`${at}/type`} label={t("type")} hideLabel options={types} onChange={changeType} />
      </div>
      <details ref={details} className="quality-form-settings">
        <summary>
          {t("settings")}
          {marks.map((mark) => (
            <Badge key={mark} tone={mark === "fatal" ? "danger" : mark === "critical" ? "warning" : "neutral"}>
              {t(mark)}
            </Badge>
          ))}
        </summary>
        <div className="stack">
          {type === "range" && (
            <TextField at={`${at}/maximum`} label={t("maximum")} type="number" placeholder={String(defaultMaximum)} />
          )}
          {type === "choice" && (
            <Rows
              at={`${at}/options`}
              title={t("answersAndPoints")}
              noun={t("answer")}
              blank={{ text: "", value: 0 }}
              onRemove={removeAnswer}
            >
              {(answer) => (
                <div className="quality-form-pair">
                  <TextField at={`${answer}/text`} label={t("answer")} hideLabel />
                  <TextField at={`${answer}/value`} label={t("points")} type="number" hideLabel />
                </div>
              )}
            </Rows>
          )}
          {type === "yesNo" && (
            <div className="editing-row">
              {[...options.entries()].map(([position, { text, value }]) => (
                <Field
                  key={position}
                  label={t("pointsFor", { answer: text })}
                  error={form.errors[`${at}/options/${position}/value`]}
                >
                  <Input
                    type="number"
                    value={value ?? ""}
                    readOnly={form.readOnly}
                    onChange={({ target }) => setPoints(position, target.value)}
                  />
                </Field>
              ))}
            </div>
          )}
          <div className="quality-form-flags">
            {flags.map((flag) => (
              <FlagField key={flag} at={`${at}/${flag}`} label={t(flag)} hint={t(`${flag}Hint`)} />
            ))}
          </div>
          <TextField at={`${at}/help`} label={t("help")} optional />
          <Condition at={`${at}/visibleIf`} question={question} groups={groups} />
          <Assistance at={`${at}/assistance`} question={question} topics={references.topics} />
        </div>
      </details>
    </>
  );
}
