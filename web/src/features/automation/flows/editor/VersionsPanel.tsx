import { useState } from "react";
import { api, readPages, useLoad } from "../../../../shared/api";
import { VersionList } from "../../../../shared/editing";
import { Field, Select, toast, WhenLoaded } from "../../../../shared/ui";
import { changesBetween, type StepChange } from "../model/changes";
import type { FlowDocument } from "../model/document";
import { loadVersion } from "../server";
import { t } from "../texts";
import { ChangeList } from "./ChangeList";
import type { Editor } from "./useEditor";

export interface Comparison {
  /** The newer of the two documents, and its name. */
  flow: FlowDocument;
  title: string;
  changes: StepChange[];
}

/** Stands for the draft among version numbers. */
const draftNumber = 0;
const titleOf = (version: number) => (version === draftNumber ? t("draft") : t("versionNumber", { version }));

/** Compares two versions while the versions are shown: at first the live one and the draft. */
export function useComparison({ id, flow, catalogue, summary, panel }: Editor) {
  const [pair = { from: summary.publishedVersion ?? draftNumber, to: draftNumber }, setPair] = useState<{
    from: number;
    to: number;
  }>();
  const isActive = panel === "versions" && !!summary.publishedVersion;
  const result = useLoad(
    async (signal): Promise<Comparison | undefined> => {
      if (!isActive) return undefined;
      const read = (version: number) => (version === draftNumber ? flow : loadVersion(id, version, signal));
      const [older, newer] = await Promise.all([read(pair.from), read(pair.to)]);
      return { flow: newer, title: titleOf(pair.to), changes: changesBetween(older, newer, catalogue) };
    },
    [isActive && [pair, flow]],
  );
  return { pair, setPair, result };
}

interface VersionsPanelProps {
  editor: Editor;
  comparison: ReturnType<typeof useComparison>;
}

export function VersionsPanel({ editor, comparison: { pair, setPair, result } }: VersionsPanelProps) {
  const { id, draft, summary, catalogue } = editor;
  const versions = useLoad(
    (signal) => readPages((cursor) => api.get("/flows/{id}/versions", { path: { id }, query: { cursor }, signal })),
    [summary.publishedVersion],
    { keepPrevious: true },
  );
  const rollBack = async (version: number) => {
    const { publishedVersion } = await api.post("/flows/{id}/rollback", {
      path: { id },
      body: { version },
      ifMatch: await draft.flush(),
    });
    await draft.reload();
    setPair(undefined);
    toast(t("published", { version: publishedVersion ?? 0 }));
  };
  const numbers = versions.data?.items.map(({ version }) => version) ?? [];
  const picker = (side: "from" | "to") => (
    <Field label={t(`compare.${side}`)}>
      <Select value={pair[side]} onChange={({ target }) => setPair({ ...pair, [side]: Number(target.value) })}>
        {[draftNumber, ...numbers].map((version) => (
          <option key={version} value={version}>
            {titleOf(version)}
          </option>
        ))}
      </Select>
    </Field>
  );
  return (
    <WhenLoaded result={versions}>
      {({ items }) => (
        <>
          <div className="flows-versions">
            <VersionList
              versions={items.map((item) => ({
                ...item,
                note: item.rolledBackFrom ? t("restores", { version: item.rolledBackFrom }) : item.note,
              }))}
              selected={pair.to}
              onSelect={(to) => setPair({ from: numbers.find((version) => version < to) ?? to, to })}
              onRollBack={editor.canPublish ? rollBack : undefined}
            />
          </div>
          {items.length > 0 && (
            <div className="flows-section stack">
              <div className="flows-pair">
                {picker("from")}
                {picker("to")}
              </div>
              <WhenLoaded result={result}>
                {(compared) => compared && <ChangeList {...compared} catalogue={catalogue} />}
              </WhenLoaded>
            </div>
          )}
        </>
      )}
    </WhenLoaded>
  );
}
