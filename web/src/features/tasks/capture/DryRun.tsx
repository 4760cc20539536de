import runIcon from "icons/play-fill.svg";
import { useState } from "react";
import { api, hasStatus, useAction } from "../../../shared/api";
import type { CapturePoint, CaptureTest, Worktype } from "../../../shared/api/generated";
import { type Editor, idProblem } from "../../../shared/editing";
import { Banner, Button, Field, Form, rejectFields, Section, TextArea } from "../../../shared/ui";
import { CaptureValues } from "../../../shared/workitem";
import { usualColumns } from "./columns";
import { Outcome, tones } from "./Outcome";
import { t } from "./texts";

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return rejectFields({ "/task": t("notJson") });
  }
}

/** Classifies a sample task with the capture point as it is in the form. Mistakes in that appear at their fields. */
export function DryRun({ editor, worktype }: { editor: Editor<Partial<CapturePoint>>; worktype?: Worktype }) {
  const [typed, setTyped] = useState<string>();
  const [result, setResult] = useState<CaptureTest>();
  const sample = usualColumns(editor.document, worktype).map((column, index) => [column, index ? "" : t("sampleName")]);
  const text = typed ?? JSON.stringify(Object.fromEntries(sample), null, 2);
  const test = useAction(async () => {
    setResult(undefined);
    editor.setError(undefined);
    const path = { id: idProblem(editor.id) ? "unsaved" : editor.id };
    const body = { capturePoint: editor.document, task: parse(text) };
    try {
      setResult(await api.post("/capture-points/{id}/test", { path, body }));
    } catch (error) {
      if (!hasStatus(error, 422)) throw error;
      editor.setError(error.within("/capturePoint"));
    }
  });
  return (
    <section className="editing-aside" aria-label={t("dryRun")}>
      <Section title={t("dryRun")} description={t("dryRunAbout")}>
        <Form onSubmit={test.run} error={test.error}>
          <Field label={t("sampleTask")} error={test.fieldErrors["/task"]}>
            <TextArea
              className="editing-code"
              spellCheck={false}
              value={text}
              onChange={({ target }) => setTyped(target.value)}
            />
          </Field>
          <Button type="submit" icon={runIcon} busy={test.busy}>
            {t("run")}
          </Button>
        </Form>
        {result && result.state !== "pending" && result.state !== "discarded" && (
          <>
            <Banner tone={tones[result.state]}>{t(`would.${result.state}`)}</Banner>
            <Outcome {...result} />
            {result.values.length > 0 && <h3 className="capture-heading">{t("resultingItem")}</h3>}
            <CaptureValues values={result.values} />
          </>
        )}
      </Section>
    </section>
  );
}
