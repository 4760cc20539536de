import { useState } from "react";
import { ApiError, api, errorMessage, useAction } from "../../../shared/api";
import { Banner, Button, Checkbox, Dialog, Field, Input } from "../../../shared/ui";
import { t } from "./texts";

const endings = ".csv,.tsv,.md,.markdown,.txt,.html,.htm";
const byteLimit = 32 << 20;
const mostErrors = 10;

interface Result {
  name: string;
  summary: string;
  errors?: readonly string[];
}

async function importFile(id: string, file: File, state: "draft" | "published"): Promise<Result> {
  const { name } = file;
  if (file.size > byteLimit) return { name, summary: t("notImported"), errors: [t("tooLarge")] };
  try {
    const counts = await api.post("/knowledge-bases/{id}/imports", {
      path: { id },
      query: { name, state },
      body: file,
    });
    return { name, summary: t("imported", counts) };
  } catch (error) {
    const details = error instanceof ApiError ? error.details : [];
    return { name, summary: t("notImported"), errors: details.length > 0 ? details : [errorMessage(error)] };
  }
}

/** Imports files one after the other. A file with mistakes does not stop the others. */
export function ImportDialog({ base, onImport, onClose }: { base: string; onImport: () => void; onClose: () => void }) {
  const [files, setFiles] = useState<File[]>([]);
  const [publishes, setPublishes] = useState(false);
  const [results, setResults] = useState<Result[]>([]);
  const [round, setRound] = useState(0);
  const start = useAction(async () => {
    setResults([]);
    for (const file of files) {
      const result = await importFile(base, file, publishes ? "published" : "draft");
      setResults((earlier) => [...earlier, result]);
    }
    // A browser cannot read a chosen file again after it has been corrected, so the choice is cleared.
    setFiles([]);
    setRound(round + 1);
    onImport();
  });
  const footer = (
    <>
      <Button onClick={onClose}>{t(results.length > 0 ? "done" : "cancel")}</Button>
      <Button variant="primary" busy={start.busy} disabled={files.length === 0} onClick={() => start.run()}>
        {t("import")}
      </Button>
    </>
  );
  return (
    <Dialog title={t("importTitle")} description={t("importAbout")} footer={footer} onClose={onClose}>
      <div className="stack">
        <Field label={t("files")} hint={t("filesHint")}>
          <Input
            key={round}
            type="file"
            className="knowledge-files"
            accept={endings}
            multiple
            disabled={start.busy}
            onChange={({ target }) => setFiles(Array.from(target.files ?? []))}
          />
        </Field>
        <Checkbox label={t("publishAtOnce")} hint={t("publishHint")} checked={publishes} onChange={setPublishes} />
        {[...results.entries()].map(([position, { name, summary, errors }]) => (
          <Banner key={position} tone={errors ? "danger" : "success"}>
            <strong>{name}</strong>: {summary}
            {errors && (
              <ul>
                {[...new Set(errors.slice(0, mostErrors))].map((error) => (
                  <li key={error}>{error}</li>
                ))}
                {errors.length > mostErrors && <li>{t("moreErrors", { count: errors.length - mostErrors })}</li>}
              </ul>
            )}
          </Banner>
        ))}
      </div>
    </Dialog>
  );
}
