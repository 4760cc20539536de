import { useState } from "react";
import type { SurveyFormInput, SurveyQuestion } from "../../../../shared/api/generated";
import { Field, FieldGroup, Section, TextArea } from "../../../../shared/ui";
import { Choices } from "../sheet/Choices";
import { t } from "./texts";
import "./surveys.css";

const numbers = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, index) => String(first + index));
const scales = { satisfaction: numbers(1, 5), nps: numbers(0, 10) };

/** The questions as the customer gets them. The server draws the real page. */
export function SurveyPreview({ form }: { form: Pick<SurveyFormInput, "heading" | "questions"> }) {
  return (
    <aside className="editing-aside" aria-label={t("preview")}>
      <Section title={form.heading || t("starter.heading")} description={t("preview")}>
        {form.questions.map((question) => (
          <Question key={question.id} {...question} />
        ))}
      </Section>
    </aside>
  );
}

function Question({ text, type, options, required, lowLabel, highLabel }: SurveyQuestion) {
  const [chosen, setChosen] = useState<number>();
  const field = { label: text || t("question"), optional: !required };
  if (type === "text")
    return (
      <Field {...field}>
        <TextArea />
      </Field>
    );
  return (
    <FieldGroup {...field}>
      <div className="quality-survey-answers" data-scale={type !== "choice"}>
        <Choices
          labels={type === "choice" ? (options ?? []).map((each) => each || t("option")) : scales[type]}
          chosen={chosen}
          onChoose={setChosen}
        />
        {type !== "choice" && (
          <small className="row muted">
            <span>{lowLabel || t(`low.${type}`)}</span>
            <span>{highLabel || t(`high.${type}`)}</span>
          </small>
        )}
      </div>
    </FieldGroup>
  );
}
