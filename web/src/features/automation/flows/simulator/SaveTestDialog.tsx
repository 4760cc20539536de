import { useState } from "react";
import { Banner, Field, FormDialog, Input, rejectFields } from "../../../../shared/ui";
import type { Editor } from "../editor/useEditor";
import { fieldsOf, itemsOf } from "../model/json";
import { t } from "../texts";
import { type Run, toTest } from "./run";

export function SaveTestDialog({ editor, run, onClose }: { editor: Editor; run: Run; onClose: () => void }) {
  const [name, setName] = useState(run.testName ?? "");
  const tests = itemsOf(editor.flow.tests);
  const replaced = tests.find((test) => fieldsOf(test).name === name.trim());
  const save = async () => {
    rejectFields({ "/name": !name.trim() && t("nameMissing") });
    const test = toTest(name.trim(), run, replaced);
    editor.edit((flow) => ({
      ...flow,
      tests: replaced ? tests.map((each) => (each === replaced ? test : each)) : [...tests, test],
    }));
    editor.setPanel("tests");
  };
  return (
    <FormDialog
      title={t("saveAsTest")}
      description={t("saveAsTestHint")}
      submitLabel={t(replaced ? "replaceTest" : "addTest")}
      onSubmit={save}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <Field label={t("name")} error={errors["/name"]}>
            <Input value={name} maxLength={200} onChange={({ target }) => setName(target.value)} />
          </Field>
          <Banner tone={run.turns.some(({ sensitive }) => sensitive) ? "warning" : "neutral"}>
            {t("testDataHint")}
          </Banner>
        </>
      )}
    </FormDialog>
  );
}
