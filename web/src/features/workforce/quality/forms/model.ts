import { randomId } from "../../../../shared/api";
import type { EvaluationFormInput, EvaluationGroup, EvaluationQuestion } from "../../../../shared/api/generated";
import type { Listed } from "../../../../shared/editing";
import { completed, defaultMaximum, yesAndNo } from "../sheet/scoring";
import { t } from "./texts";

export type Draft = Omit<EvaluationFormInput, "id"> & { id?: string };
export type References = Partial<Record<"topics" | "model-providers", Listed[]>>;

const scale = (answers: string) => answers.split("|").map((text, value) => ({ text, value }));

const templates = {
  greeting: {},
  identity: { critical: true, fatal: true, allowsNotApplicable: true },
  resolution: { type: "choice", options: scale(t("template.resolution.answers")), critical: true },
  empathy: { type: "range", options: [] },
  clarity: { type: "choice", options: scale(t("template.clarity.answers")) },
  listening: { type: "choice", options: scale(t("template.listening.answers")) },
  closing: { allowsNotApplicable: true },
} as const;

type Template = keyof typeof templates;
export const templateNames = Object.keys(templates) as Template[];

/** The ID never changes, so conditions survive a change of the text. */
export function newQuestion(template?: Template): EvaluationQuestion {
  const blank = { id: `q-${randomId().slice(0, 8)}`, text: "", options: yesAndNo };
  if (!template) return blank;
  return { ...blank, text: t(`template.${template}.text`), ...(templates[template] as Partial<EvaluationQuestion>) };
}

export const starter: Draft = {
  name: "",
  groups: [{ name: t("starterGroup"), questions: [newQuestion("greeting")] }],
};

/**
 * Updates the conditions and the suggestion that name a question's answers by position.
 *
 * @param move Returns an answer's new position, or undefined if it is gone.
 */
export function withMovedAnswers(
  groups: readonly EvaluationGroup[],
  id: string,
  move: (position: number) => number | undefined,
): EvaluationGroup[] {
  const update = (question: EvaluationQuestion): EvaluationQuestion => {
    const { visibleIf, assistance } = question;
    if (visibleIf?.question === id)
      return { ...question, visibleIf: { ...visibleIf, options: visibleIf.options.flatMap((at) => move(at) ?? []) } };
    if (question.id !== id || !assistance) return question;
    const { whenFound, whenMissing } = assistance;
    const moved = {
      whenFound: move(whenFound ?? 0),
      whenMissing: typeof whenMissing === "number" ? move(whenMissing) : null,
    };
    return { ...question, assistance: { ...assistance, ...moved } };
  };
  return groups.map((group) => ({ ...group, questions: group.questions.map(update) }));
}

const defaults: Record<string, unknown> = {
  type: "yesNo",
  defaultAnswer: "empty",
  maximum: defaultMaximum,
  whenFound: 0,
};

/** Returns a text that is equal for forms that would be published alike. */
export function fingerprint({ name, provider, division, groups }: Omit<Draft, "id">): string {
  return JSON.stringify({ name, provider, division, groups: completed(groups) }, (key, value) => {
    if (value === null || value === false || value === defaults[key]) return undefined;
    if (typeof value === "number") return value.toFixed(6);
    if (typeof value !== "object" || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b)));
  });
}
