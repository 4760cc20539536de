import type { ListedProblem } from "../../../../shared/editing";
import type { Analysis, TableDocument } from "../model";
import { t } from "../texts";

export interface TableProblem extends ListedProblem {
  /** From 0. The first is the row to look at. */
  rows: number[];
  column?: number;
  /** Inputs that show the problem. */
  example?: Record<string, unknown> | null;
  /** Whether the server would refuse to publish. */
  blocks?: boolean;
  /** An overlap that the hit policy resolves. */
  isRemark?: boolean;
}

/** Locates the mistakes, failed tests and findings of an analysis in the sheet. */
export function problemsOf({ problems, findings, tests }: Analysis, table: TableDocument): TableProblem[] {
  const indexes = (rows: number[]) => rows.map((row) => row - 1);
  const offsets = new Map([
    ["when", 0],
    ["inputs", 0],
    ["then", table.inputs.length],
    ["outputs", table.inputs.length],
  ]);
  const mistakes = problems.map(({ pointer, detail }): TableProblem => {
    const [, row, part = "", index] = /^(?:\/rows\/(\d+))?(?:\/(\w+)\/(\d+))?/.exec(pointer) ?? [];
    const offset = offsets.get(part);
    return {
      severity: "error",
      blocks: true,
      message: detail,
      rows: row ? [Number(row)] : [],
      column: offset === undefined ? undefined : offset + Number(index),
    };
  });
  const failures = tests.flatMap(({ passed, name, detail, rows }, index): TableProblem[] =>
    passed
      ? []
      : [
          {
            severity: "error",
            blocks: true,
            message: t("testFails", { name }),
            place: detail ?? undefined,
            rows: indexes(rows),
            example: table.testCases[index]?.inputs,
          },
        ],
  );
  const found = findings.map(
    ({ severity, detail, rows, example }): TableProblem => ({
      severity: severity === "error" ? "error" : "warning",
      isRemark: severity === "info",
      message: detail,
      rows: indexes(rows),
      example,
    }),
  );
  return [...mistakes, ...failures, ...found];
}
