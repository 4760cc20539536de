import downloadIcon from "icons/download.svg";
import { useState } from "react";
import { api, basePath, usePolled } from "../../../shared/api";
import type { CaptureImport } from "../../../shared/api/generated";
import { useQueryParameter } from "../../../shared/router";
import { formatDateTime } from "../../../shared/text";
import {
  Button,
  ConfirmDialog,
  FigureTile,
  FigureTiles,
  LinkButton,
  ProgressBar,
  Section,
  WhenLoaded,
} from "../../../shared/ui";
import { OptionSelect } from "./OptionSelect";
import { states } from "./Outcome";
import { importPath } from "./points";
import { TaskTable } from "./TaskTable";
import { t } from "./texts";

export function ImportResults({ id }: { id: string }) {
  const loaded = usePolled((signal) => api.get("/capture-imports/{id}", { path: { id }, signal }), [id], 1000);
  return <WhenLoaded result={loaded}>{(file) => <Results {...file} />}</WhenLoaded>;
}

function Results({ id, name, author, capturePoint, receivedAt, total, counts }: CaptureImport) {
  const [state, setState] = useQueryParameter("state");
  const [isStopping, setStopping] = useState(false);
  const done = total - (counts.pending ?? 0);
  const isRunning = done < total;
  const summary = isRunning
    ? t("running", { done, total })
    : t("finished", { author, point: capturePoint, time: formatDateTime(receivedAt) });
  const shown = states.filter((each) => counts[each] || (each !== "pending" && each !== "discarded"));
  return (
    <div className="capture-import">
      <Section title={name} description={summary}>
        {isRunning && <ProgressBar label={t("progress")} value={done / total} />}
        <FigureTiles>
          {shown.map((each) => (
            <FigureTile
              key={each}
              label={t(each)}
              value={counts[each] ?? 0}
              to={`${importPath}?import=${id}&state=${each}`}
            />
          ))}
        </FigureTiles>
        <div className="capture-toolbar">
          <OptionSelect
            label={t("result")}
            hideLabel
            options={[[undefined, t("allResults")], ...states.map((each) => [each, t(each)] as const)]}
            value={state}
            onChange={(chosen) => setState(chosen ?? "")}
          />
          <div className="capture-buttons">
            {isRunning && <Button onClick={() => setStopping(true)}>{t("stop")}</Button>}
            {counts.failed && !isRunning && (
              <LinkButton to={`${basePath}/capture-imports/${id}/failed-rows`} icon={downloadIcon} external>
                {t("downloadFailed")}
              </LinkButton>
            )}
            <LinkButton to={`${importPath}?capturePoint=${capturePoint}`}>{t("another")}</LinkButton>
          </div>
        </div>
        <TaskTable query={{ import: id, state: states.find((each) => each === state) }} />
      </Section>
      {isStopping && (
        <ConfirmDialog
          title={t("stop")}
          description={t("stopAbout")}
          confirmLabel={t("stop")}
          danger
          onConfirm={() => api.post("/capture-imports/{id}/stop", { path: { id } })}
          onClose={() => setStopping(false)}
        />
      )}
    </div>
  );
}
