import { useContext } from "react";
import type {
  EvaluationAssistance,
  EvaluationCondition,
  EvaluationGroup,
  EvaluationQuestion,
} from "../../../../shared/api/generated";
import { FormContext, type Listed, useValue } from "../../../../shared/editing";
import { Checkbox, Field, FieldGroup, Select } from "../../../../shared/ui";
import { optionsOf, questionsOf } from "../sheet/scoring";
import { t } from "./texts";

interface ChooseProps {
  label: string;
  value: string;
  options: readonly (readonly [value: string, label: string])[];
  error?: string;
  onChange: (value: string) => void;
}

function Choose({ label, value, options, error, onChange }: ChooseProps) {
  const { readOnly } = useContext(FormContext);
  return (
    <Field label={label} error={error}>
      <Select value={value} disabled={readOnly} onChange={({ target }) => onChange(target.value)}>
        {options.map(([id, text]) => (
          <option key={id} value={id}>
            {text}
          </option>
        ))}
      </Select>
    </Field>
  );
}

interface Props {
  at: string;
  question: EvaluationQuestion;
}

/** Makes a question depend on the answer to an earlier one. */
export function Condition({ at, question, groups }: Props & { groups: readonly EvaluationGroup[] }) {
  const { value, errorWithin, readOnly, set } = useValue<EvaluationCondition>(at);
  const all = questionsOf(groups);
  const earlier = all.slice(0, all.indexOf(question));
  const source = earlier.find(({ id }) => id === value?.question);
  if (earlier.length === 0 && !value) return null;
  const sources = value && !source ? [...earlier, { id: value.question, text: t("removedQuestion") }] : earlier;
  const toggle = (chosen: number[], position: number, checked: boolean) =>
    checked ? [...chosen, position] : chosen.filter((other) => other !== position);
  return (
    <div className="editing-row">
      <Choose
        label={t("visibleIf")}
        value={value?.question ?? ""}
        options={[
          ["", t("always")],
          ...sources.map(({ id, text = "" }) => [id, t("dependsOn", { question: text })] as const),
        ]}
        error={source ? undefined : errorWithin}
        onChange={(id) => set(id ? { question: id, options: [0] } : undefined)}
      />
      {value && source && (
        <FieldGroup label={t("visibleAnswers")} error={errorWithin}>
          {[...optionsOf(source).entries()].map(([position, { text }]) => (
            <Checkbox
              key={position}
              label={text}
              checked={value.options.includes(position)}
              disabled={readOnly}
              onChange={(checked) => set({ ...value, options: toggle(value.options, position, checked) })}
            />
          ))}
        </FieldGroup>
      )}
    </div>
  );
}

/** No topic has this ID. */
const byModel = "~model";

/** Lets a topic or the form's model suggest an answer. */
export function Assistance({ at, question, topics = [] }: Props & { topics?: readonly Listed[] }) {
  const { value, errorWithin, set } = useValue<EvaluationAssistance>(at);
  const { value: own } = useValue<string>("/division");
  const usable = topics.filter(({ id, division }) => !division || division === own || id === value?.topic);
  const answers = optionsOf(question).map(({ text }, position) => [String(position), text] as const);
  return (
    <div className="editing-row">
      <Choose
        label={t("suggest")}
        value={value ? (value.topic ?? byModel) : ""}
        options={[
          ["", t("suggest.never")],
          [byModel, t("suggest.model")],
          ...usable.map(({ id, name }) => [id, t("suggest.topic", { topic: name })] as const),
        ]}
        error={errorWithin && value && !value.topic ? t("needsProvider") : errorWithin}
        onChange={(id) => set(id === "" ? undefined : id === byModel ? {} : { ...value, topic: id })}
      />
      {value?.topic && (
        <>
          <Choose
            label={t("whenFound")}
            value={String(value.whenFound ?? 0)}
            options={answers}
            onChange={(position) => set({ ...value, whenFound: Number(position) })}
          />
          <Choose
            label={t("whenMissing")}
            value={String(value.whenMissing ?? "")}
            options={[["", t("noSuggestion")], ...answers]}
            onChange={(position) => set({ ...value, whenMissing: position ? Number(position) : undefined })}
          />
        </>
      )}
    </div>
  );
}
