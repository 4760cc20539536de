import { useState } from "react";
import { useSession } from "../api";
import { type Column, type Selection, useSelectionColumn } from "../ui";

/** The server's limit for one request. */
export const bulkLimit = 100;

export interface BulkSelection<Row> extends Selection<Row> {
  nameOf: (row: Row) => string;
  /** Absent for a user who may not act in bulk. */
  checkboxes?: Column<Row>;
}

/**
 * Holds the selected conversations of a list. They stay selected when the list changes under the user, and are cleared
 * when `scope`, which describes the list's filters, does.
 */
export function useBulkSelection<Row extends { id: string }>(
  page: readonly Row[],
  nameOf: (row: Row) => string,
  scope: string,
): BulkSelection<Row> {
  const [state, setState] = useState<{ scope: string; rows: readonly Row[] }>({ scope, rows: [] });
  if (state.scope !== scope) setState({ scope, rows: [] });
  const selection = { page, selected: state.rows, onSelect: (rows: readonly Row[]) => setState({ scope, rows }) };
  const checkboxes = useSelectionColumn(selection, { nameOf, limit: bulkLimit });
  const isAllowed = useSession().permissions.includes("conversations.bulk");
  return { ...selection, nameOf, checkboxes: isAllowed ? checkboxes : undefined };
}
