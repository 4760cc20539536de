import fileIcon from "icons/file-earmark-spreadsheet.svg";
import { useState } from "react";
import { ApiError, api, errorMessage, randomId, useAction } from "../../../shared/api";
import type { CapturePoint } from "../../../shared/api/generated";
import { saveTextFile } from "../../../shared/editing";
import { useQueryParameter } from "../../../shared/router";
import { Banner, Button, Icon, Section, toastError } from "../../../shared/ui";
import { usualColumns } from "./columns";
import { type ChosenFile, ImportPreview, type Notation } from "./ImportPreview";
import { OptionSelect } from "./OptionSelect";
import { dateOrders, decimalMarks } from "./points";
import { t } from "./texts";

const maxBytes = 20 * 1024 * 1024;

async function saveTemplate(point: CapturePoint): Promise<void> {
  const worktype = await api.get("/worktypes/{id}", { path: { id: point.worktype } });
  const cells = usualColumns(point, worktype).map((column) =>
    column.replace(/^\s*[=+@-]/, "'$&").replaceAll('"', '""'),
  );
  saveTextFile(`${point.id}.csv`, `\uFEFF"${cells.join('","')}"\r\n`);
}

export function ImportForm({ points, point }: { points: readonly CapturePoint[]; point: CapturePoint }) {
  const [, setPoint] = useQueryParameter("capturePoint");
  const [file, setFile] = useState<ChosenFile>();
  const [notation, setNotation] = useState<Notation>({});
  // The content is copied, so that the import is the previewed file even if a spreadsheet saves it again.
  const choose = useAction(async (input: HTMLInputElement) => {
    const chosen = input.files?.[0];
    if (!chosen) return;
    input.value = "";
    setFile(undefined);
    if (chosen.size > maxBytes) throw new ApiError(413, { detail: t("tooLarge") });
    const bytes = await chosen
      .arrayBuffer()
      .catch(() => Promise.reject(new ApiError(400, { detail: t("unreadable") })));
    setFile({ id: randomId(), name: chosen.name, content: new Blob([bytes]) });
  });
  return (
    <>
      <Section title={t("importFile")} description={t("importAbout")}>
        <div className="capture-grid">
          <OptionSelect
            label={t("point")}
            options={points.map(({ id, name }) => [id, name] as const)}
            value={point.id}
            onChange={(id) => setPoint(id ?? "")}
          />
          <OptionSelect
            label={t("dateOrder")}
            options={dateOrders.slice(point.dateOrder ? 1 : 0)}
            value={notation.dateOrder ?? point.dateOrder}
            onChange={(dateOrder) => setNotation({ ...notation, dateOrder })}
          />
          <OptionSelect
            label={t("decimalMark")}
            options={decimalMarks.slice(point.decimalMark ? 1 : 0)}
            value={notation.decimalMark ?? point.decimalMark}
            onChange={(decimalMark) => setNotation({ ...notation, decimalMark })}
          />
          <div className="capture-add">
            <Button onClick={() => saveTemplate(point).catch(toastError)}>{t("template")}</Button>
          </div>
        </div>
        <label className="capture-drop">
          <Icon icon={fileIcon} />
          <strong>{file?.name ?? t("dropFile")}</strong>
          {file && <span className="muted">{t("replaceFile")}</span>}
          <input
            type="file"
            accept=".csv,.tsv,.txt,.json,.ndjson,.jsonl"
            onChange={({ target }) => choose.run(target)}
          />
        </label>
        {choose.error !== undefined && <Banner tone="danger">{errorMessage(choose.error)}</Banner>}
      </Section>
      {file && <ImportPreview key={file.id} point={point} file={file} notation={notation} />}
    </>
  );
}
