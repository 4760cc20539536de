import { useMemo, useState } from "react";
import { api, hasStatus, randomId, useLoad } from "../../../../shared/api";
import { useDebounced } from "../../../../shared/state";
import { readVersion, tables } from "../kinds";
import type { Analysis, Summary, TableDocument } from "../model";
import { pairLines } from "../versions/compare";
import { problemsOf } from "./problems";

const checkDelayMs = 400;

export type Feedback = ReturnType<typeof useFeedback>;

/** Has the server check the table on the page, and repeat the test, after each pause in editing. */
export function useFeedback(id: string, table: TableDocument) {
  const settled = useDebounced(table, checkDelayMs);
  // The key stands for the document, which is too large to serialize on every render.
  const { document, key } = useMemo(() => ({ document: settled, key: randomId() }), [settled]);
  const analysis = useLoad(
    async (signal) => {
      const result = await api
        .post("/decision-tables/{id}/analyse", { path: { id }, body: { document }, signal })
        .catch(refusalAsAnalysis);
      return { ...result, located: problemsOf(result, document) };
    },
    [key],
    { keepPrevious: true },
  );

  const [inputs, setInputs] = useState<Record<string, unknown>>({});
  const [tested, setTested] = useState<Record<string, unknown>>();
  const evaluation = useLoad(
    async (signal) =>
      tested &&
      api.post("/decision-tables/{id}/evaluate", {
        path: { id },
        body: { document, inputs: tested, trace: true },
        signal,
      }),
    [key, tested],
  );
  const isSettled = settled === table;
  const test = {
    inputs,
    result: isSettled ? evaluation.data : undefined,
    error: evaluation.error,
    isRunning: !!tested && evaluation.loading,
    edit: (values: typeof inputs) => {
      setInputs(values);
      setTested(undefined);
    },
    run: (values: typeof inputs) => {
      setInputs(values);
      setTested(values);
      evaluation.reload();
    },
  };
  const problems = analysis.data?.located.filter(({ isRemark }) => !isRemark) ?? [];
  return { analysis, problems, test, isChecking: !isSettled || analysis.loading };
}

/** A document that exceeds a limit of the format is refused before the analysis. */
function refusalAsAnalysis(error: unknown): Analysis {
  if (!hasStatus(error, 422) || Object.keys(error.fieldErrors).length === 0) throw error;
  const problems = Object.entries(error.fieldErrors).map(([pointer, detail]) => ({
    pointer: pointer.replace(/^\/document/, ""),
    detail,
  }));
  return { problems, findings: [], tests: [], complete: false };
}

/** Loads the live version's usage, and assigns its hits to the draft's rows that have the same conditions. */
export function useUsage({ id, publishedVersion: version }: Summary, table: TableDocument) {
  const usage = useLoad(
    async (signal) =>
      version ? api.get("/decision-tables/{id}/usage", { path: { id }, query: { version }, signal }) : null,
    [version],
  );
  const live = useLoad(async (signal) => (version ? readVersion(tables, id, version, signal) : null), [version]).data;
  const hits = useMemo(() => {
    if (!live || !usage.data) return [];
    const counts = new Map(usage.data.rows.map(({ row, hits }) => [row - 1, hits]));
    const lines = ({ rows }: TableDocument) =>
      rows.map(({ id, when }) => ({ keys: [JSON.stringify([id, when]), JSON.stringify(when)] }));
    return pairLines(lines(live), lines(table)).map((row) => (row === undefined ? undefined : (counts.get(row) ?? 0)));
  }, [live, usage.data, table]);
  return { usage, hits };
}
