import type { ReactNode } from "react";
import { formatNumber } from "../text";
import "./Ranking.css";

export interface RankingRow {
  id: string;
  label: ReactNode;
  count: number;
  /** A control at the end of the row. */
  action?: ReactNode;
}

/** Counts, largest first, each on a bar of its relative size. */
export function Ranking({ label, rows, empty }: { label: string; rows: readonly RankingRow[]; empty: string }) {
  if (rows.length === 0) return <p className="muted">{empty}</p>;
  const sorted = [...rows].sort((a, b) => b.count - a.count);
  const largest = sorted[0]?.count || 1;
  return (
    <ol className="ui-ranking" aria-label={label}>
      {sorted.map((row) => (
        <li key={row.id}>
          <span className="ui-ranking-label" dir="auto" style={{ backgroundSize: `${(100 * row.count) / largest}%` }}>
            {row.label}
          </span>
          <span className="ui-ranking-count">{formatNumber(row.count)}</span>
          {row.action}
        </li>
      ))}
    </ol>
  );
}
