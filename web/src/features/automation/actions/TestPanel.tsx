import runIcon from "icons/play-fill.svg";
import { useState } from "react";
import { api, hasStatus, useAction } from "../../../shared/api";
import type { DataAction, DataActionInputField, DataActionTest } from "../../../shared/api/generated";
import type { Editor } from "../../../shared/editing";
import { idProblem } from "../../../shared/editing";
import { Button, Field, Form, Input, rejectFields, Section } from "../../../shared/ui";
import { TestResult } from "./TestResult";
import { t } from "./texts";

const takesJson = ({ type }: DataActionInputField) => type === "list" || type === "object";

/** The server converts text to the scalar types. */
function parseInput(input: DataActionInputField, text = ""): unknown {
  try {
    return text && takesJson(input) ? JSON.parse(text) : text;
  } catch {
    return rejectFields({ [`/inputs/${input.name}`]: t("notJson") });
  }
}

/** Runs the action as it is in the form. Mistakes in it appear at their fields. */
export function TestPanel({ editor }: { editor: Editor<Partial<DataAction>> }) {
  const [texts, setTexts] = useState(new Map<string, string>());
  const [result, setResult] = useState<DataActionTest>();
  const named = (editor.document.inputs ?? []).filter(({ name }) => name);
  const fields = [...new Map(named.map((input) => [input.name, input])).values()];
  const test = useAction(async () => {
    setResult(undefined);
    editor.setError(undefined);
    const inputs = Object.fromEntries(fields.map((input) => [input.name, parseInput(input, texts.get(input.name))]));
    const path = { id: idProblem(editor.id) ? "unsaved" : editor.id };
    try {
      setResult(await api.post("/data-actions/{id}/test", { path, body: { action: editor.document, inputs } }));
    } catch (error) {
      if (!hasStatus(error, 422)) throw error;
      editor.setError(error.within("/action"));
    }
  });
  return (
    <section className="editing-aside actions-test" aria-label={t("test")}>
      <Section title={t("test")} description={t("testAbout")}>
        <Form onSubmit={test.run} error={test.error}>
          <div className="editing-row">
            {fields.map((input) => (
              <Field
                key={input.name}
                label={input.name}
                hint={input.description ?? undefined}
                optional={!input.required}
                error={test.fieldErrors[`/inputs/${input.name}`]}
              >
                <Input
                  type={input.sensitive ? "password" : "text"}
                  autoComplete={input.sensitive ? "new-password" : "off"}
                  placeholder={takesJson(input) ? t("json") : undefined}
                  value={texts.get(input.name) ?? ""}
                  onChange={(event) => setTexts(new Map(texts).set(input.name, event.target.value))}
                />
              </Field>
            ))}
          </div>
          <Button type="submit" icon={runIcon} busy={test.busy}>
            {t("runTest")}
          </Button>
        </Form>
        {result && <TestResult result={result} />}
      </Section>
    </section>
  );
}
