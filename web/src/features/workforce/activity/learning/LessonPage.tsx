import { useState } from "react";
import { api, hasStatus, useAction, useLoad, useSession } from "../../../../shared/api";
import type { Lesson } from "../../../../shared/api/generated";
import { NotFoundPage } from "../../../../shared/shell";
import { formatDate, formatPercent } from "../../../../shared/text";
import {
  Badge,
  Banner,
  Button,
  FieldGroup,
  Form,
  Markdown,
  Page,
  rejectFields,
  Section,
  WhenLoaded,
} from "../../../../shared/ui";
import { FileView, WebLink } from "../files";
import { learningPath } from "../paths";
import { t as names } from "../texts";
import { describeDeadline, isOverdue } from "./OwnAssignments";
import { t } from "./texts";
import "./learning.css";

export function LessonPage({ id }: { id: string }) {
  const result = useLoad((signal) => api.get("/learning-assignments/{id}", { path: { id }, signal }), [id]);
  if (hasStatus(result.error, 404)) return <NotFoundPage />;
  return (
    <Page
      title={result.data?.assignment.moduleName ?? t("lesson")}
      parent={{ label: names("learning"), to: learningPath }}
    >
      <WhenLoaded result={result}>{(lesson) => <Content lesson={lesson} onChange={result.reload} />}</WhenLoaded>
    </Page>
  );
}

interface Props {
  lesson: Lesson;
  onChange: () => void;
}

function Content({ lesson, onChange }: Props) {
  const { assignment, description, content, files } = lesson;
  const isOwn = useSession().user.id === assignment.agent;
  return (
    <article className="activity-page activity-narrow activity-lesson stack">
      <p className="muted row">
        {describeDeadline(assignment)}
        {isOverdue(assignment) && <Badge tone="danger">{t("overdue")}</Badge>}
      </p>
      {description && <p className="activity-text">{description}</p>}
      {[...content.entries()].map(([position, { title, text, link, file }]) => {
        const stored = files.find(({ id }) => id === file);
        return (
          <section key={position} className="stack">
            {title && <h2>{title}</h2>}
            {text && <Markdown text={text} />}
            {stored && <FileView file={stored} />}
            {link && <WebLink url={link} />}
          </section>
        );
      })}
      {isOwn && <Completion lesson={lesson} onChange={onChange} />}
    </article>
  );
}

function Completion({ lesson: { assignment, questions, passPercent }, onChange }: Props) {
  const [answers, setAnswers] = useState<Record<number, number>>({});
  const [result, setResult] = useState(assignment);
  const submit = useAction(async () => {
    const chosen = questions.map((_, index) => answers[index] ?? -1);
    rejectFields(
      Object.fromEntries(chosen.map((answer, index) => [`/answers/${index}`, answer < 0 && t("chooseAnswer")])),
    );
    const request = { path: { id: String(assignment.id) }, body: { answers: chosen } };
    setResult(await api.post("/learning-assignments/{id}/complete", request).finally(onChange));
  });
  const [score, percent] = [
    typeof result.score === "number" && formatPercent(result.score),
    formatPercent(passPercent),
  ];
  if (result.completedAt) {
    const date = formatDate(result.completedAt);
    return <Banner tone="success">{score ? t("passed", { score, date }) : t("done", { date })}</Banner>;
  }
  const form = (
    <Form error={submit.error} onSubmit={submit.run}>
      {[...questions.entries()].map(([index, { text, options }]) => (
        <FieldGroup
          key={index}
          label={t("numbered", { number: index + 1, text })}
          error={index in answers ? undefined : submit.fieldErrors[`/answers/${index}`]}
        >
          {[...options.entries()].map(([position, option]) => (
            <label key={position} className="activity-option">
              <input
                type="radio"
                name={`question-${index}`}
                checked={answers[index] === position}
                onChange={() => setAnswers({ ...answers, [index]: position })}
              />
              {option}
            </label>
          ))}
        </FieldGroup>
      ))}
      {score && !submit.busy && <Banner tone="warning">{t("failed", { score, percent })}</Banner>}
      <div className="activity-buttons">
        <Button type="submit" variant="primary" busy={submit.busy}>
          {t(questions.length > 0 ? "submit" : "markComplete")}
        </Button>
      </div>
    </Form>
  );
  if (questions.length === 0) return form;
  return (
    <Section title={t("test")} description={t("testHint", { percent })}>
      {form}
    </Section>
  );
}
