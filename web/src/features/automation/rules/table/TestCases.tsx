import removeIcon from "icons/x-lg.svg";
import { useState } from "react";
import type { DecisionTestCase } from "../../../../shared/api/generated";
import type { History } from "../../../../shared/editing";
import { Badge, Button, Field, FormDialog, IconButton, Input, rejectFields } from "../../../../shared/ui";
import { describeValues, type TableDocument } from "../model";
import { spliced } from "../sheet/edits";
import { t } from "../texts";
import type { Feedback } from "./useFeedback";

export function TestCases({
  draft,
  feedback,
  canEdit,
}: {
  draft: History<TableDocument>;
  feedback: Feedback;
  canEdit: boolean;
}) {
  const { testCases } = draft.value;
  const outcomes = feedback.isChecking ? undefined : feedback.analysis.data?.tests;
  const remove = (index: number) => draft.change({ ...draft.value, testCases: spliced(testCases, index, 1) });
  return (
    <section className="rules-test-cases">
      <h2>{t("testCases")}</h2>
      {testCases.length === 0 && <p className="muted">{t("testCasesHint")}</p>}
      <ul className="editing-list" aria-label={t("testCases")}>
        {[...testCases.entries()].map(([index, { name, inputs }]) => {
          const outcome = outcomes?.[index];
          return (
            <li key={index}>
              <button type="button" className="editing-entry" onClick={() => feedback.test.run({ ...inputs })}>
                <span>
                  {name} <small>{outcome?.detail}</small>
                </span>
              </button>
              {outcome && (
                <Badge tone={outcome.passed ? "success" : "danger"}>{t(outcome.passed ? "passes" : "fails")}</Badge>
              )}
              <IconButton
                size="small"
                icon={removeIcon}
                disabled={!canEdit}
                label={t("removeNamed", { name })}
                onClick={() => remove(index)}
              />
            </li>
          );
        })}
      </ul>
    </section>
  );
}

/** Stores the test's result as the expected one, replacing the test case that has the same inputs. */
export function SaveTestCase({
  draft,
  inputs,
  expected,
}: { draft: History<TableDocument> } & Omit<DecisionTestCase, "name">) {
  const { testCases } = draft.value;
  const [name, setName] = useState<string>();
  const existing = testCases.find((test) => describeValues(test.inputs) === describeValues(inputs));
  const label = t(existing ? "updateTestCase" : "saveTestCase");
  const save = async (name: string) => {
    rejectFields({ "/name": !name && t("nameMissing") });
    const index = existing ? testCases.indexOf(existing) : testCases.length;
    draft.change({ ...draft.value, testCases: spliced(testCases, index, 1, [{ name, inputs, expected }]) });
  };
  return (
    <>
      <Button onClick={() => setName(existing?.name ?? "")}>{label}</Button>
      {name !== undefined && (
        <FormDialog
          title={label}
          description={t("saveTestCaseHint")}
          submitLabel={t("save")}
          onSubmit={() => save(name.trim())}
          onClose={() => setName(undefined)}
        >
          {(errors) => (
            <Field label={t("name")} error={errors["/name"]}>
              <Input value={name} maxLength={200} onChange={(event) => setName(event.target.value)} />
            </Field>
          )}
        </FormDialog>
      )}
    </>
  );
}
