// The server's rules for a form, so that the preview and the running score need no request. Only its scores are stored.
import type {
  EvaluationAnswer,
  EvaluationGroup,
  EvaluationOption,
  EvaluationQuestion,
  EvaluationScores,
  ScoreSheet,
} from "../../../../shared/api/generated";

type Groups = readonly EvaluationGroup[];

export const defaultMaximum = 5;
export const yesAndNo: EvaluationOption[] = [
  { text: "Yes", value: 1 },
  { text: "No", value: 0 },
];

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const pointsOf = ({ options }: EvaluationQuestion) => options?.map(({ value }) => value ?? 0) ?? [];

export const questionsOf = (groups: Groups) => groups.flatMap(({ questions }) => questions);

export function optionsOf({ type, options, maximum }: EvaluationQuestion): EvaluationOption[] {
  if (type !== "range") return options?.length || type === "choice" ? (options ?? []) : yesAndNo;
  const length = Math.min(maximum ?? defaultMaximum, 10) + 1;
  return Array.from({ length }, (_, value) => ({ text: String(value), value }));
}

/** Returns the weights in percent. Groups without one share the rest; if all have one, they are scaled to total 100. */
export function weightsOf(groups: Groups): number[] {
  const given = sum(groups.map(({ weight }) => weight ?? 0));
  const open = groups.filter(({ weight }) => typeof weight !== "number").length;
  return groups.map(({ weight }) => {
    if (typeof weight !== "number") return Math.max(0, 100 - given) / open;
    return open === 0 && given > 0 ? (100 * weight) / given : weight;
  });
}

/** Returns a draft's groups as they are when published. */
export function completed(groups: Groups): EvaluationGroup[] {
  const weights = weightsOf(groups);
  return groups.map((group, index) => ({
    ...group,
    weight: weights[index],
    questions: group.questions.map((question) => ({
      ...question,
      options: optionsOf(question),
      allowsNotApplicable:
        question.allowsNotApplicable || group.allowsNotApplicable || group.defaultAnswer === "notApplicable",
    })),
  }));
}

/** Returns the answers with which an evaluation starts. */
export function defaultAnswers(groups: Groups): NonNullable<ScoreSheet["answers"]> {
  const answers: NonNullable<ScoreSheet["answers"]> = {};
  for (const { defaultAnswer, questions } of groups) {
    for (const question of questions) {
      const points = pointsOf(question);
      if (defaultAnswer === "highest") answers[question.id] = { option: points.indexOf(Math.max(...points)) };
      if (defaultAnswer === "notApplicable") answers[question.id] = { notApplicable: true };
    }
  }
  return answers;
}

/** Returns the questions whose conditions are met. One that depends on a hidden question is hidden. */
export function visibleQuestions(groups: Groups, { answers }: ScoreSheet): EvaluationQuestion[] {
  const visible = new Map<string, EvaluationQuestion>();
  for (const question of questionsOf(groups)) {
    const condition = question.visibleIf;
    const isMet =
      !condition ||
      (visible.has(condition.question) && condition.options.includes(answers?.[condition.question]?.option ?? -1));
    if (isMet) visible.set(question.id, question);
  }
  return [...visible.values()];
}

export const isAnswered = (answer?: EvaluationAnswer) => typeof answer?.option === "number" || !!answer?.notApplicable;

/** Whether half of the questions are answered. One is also open while that on which it depends has no answer. */
function isCovered(groups: Groups, sheet: ScoreSheet): boolean {
  const visible = visibleQuestions(groups, sheet);
  const open = new Set(visible.filter(({ id }) => !isAnswered(sheet.answers?.[id])).map(({ id }) => id));
  const answered = visible.length - open.size;
  for (const { id, visibleIf } of questionsOf(groups)) if (visibleIf && open.has(visibleIf.question)) open.add(id);
  return answered >= open.size;
}

/** An automatic score has no total from fewer than half of the questions, unless a fatal one has failed. */
export function scoresOf(groups: Groups, sheet: ScoreSheet, isAutomatic = false): EvaluationScores {
  const counted = visibleQuestions(groups, sheet).flatMap((question) => {
    const possible = pointsOf(question);
    const points = possible[sheet.answers?.[question.id]?.option ?? -1];
    return points === undefined
      ? []
      : [{ question, points, least: Math.min(...possible), most: Math.max(...possible) }];
  });
  const share = (counts: (question: EvaluationQuestion) => unknown) => {
    const own = counted.filter(({ question }) => counts(question));
    const most = sum(own.map((each) => each.most));
    return most === 0 ? null : (100 * sum(own.map((each) => each.points))) / most;
  };
  const scored = groups.map(({ name, weight, questions }) => {
    const score = share((question) => questions.includes(question));
    return { name, score, weight: score === null ? 0 : (weight ?? 0) };
  });
  const weights = sum(scored.map(({ weight }) => weight));
  const mean = weights === 0 ? null : sum(scored.map(({ score, weight }) => (score ?? 0) * weight)) / weights;
  const isFatal = counted.some(({ question, points, least }) => question.fatal && points === least);
  if (isAutomatic && !isFatal && !isCovered(groups, sheet))
    return { total: null, critical: null, isFatal, groups: scored };
  return { total: isFatal ? 0 : mean, critical: share(({ critical }) => critical), isFatal, groups: scored };
}
