import cleanIcon from "icons/check2-circle.svg";
import errorIcon from "icons/exclamation-circle-fill.svg";
import warningIcon from "icons/exclamation-triangle-fill.svg";
import { EmptyState, Icon } from "../ui";
import { t } from "./texts";

export interface ListedProblem {
  severity: "error" | "warning";
  message: string;
  /** The location in the user's terms, such as "Row 3 · Amount". */
  place?: string;
}

/** Lists a document's problems, errors first. `onSelect` should take the user to the problem. */
export function ProblemList<P extends ListedProblem>({
  problems,
  onSelect,
}: {
  problems: readonly P[];
  onSelect: (problem: P) => void;
}) {
  if (problems.length === 0) return <EmptyState icon={cleanIcon} tone="success" title={t("noProblems")} />;
  const sorted = [...problems.entries()].sort(([, a], [, b]) => a.severity.localeCompare(b.severity));
  return (
    <ul className="editing-list" aria-label={t("problems")}>
      {sorted.map(([key, problem]) => (
        <li key={key} data-tone={problem.severity === "error" ? "danger" : "warning"}>
          <button type="button" className="editing-entry" onClick={() => onSelect(problem)}>
            <Icon icon={problem.severity === "error" ? errorIcon : warningIcon} />
            <span>
              <span className="visually-hidden">{t(problem.severity)} </span>
              {problem.message} {problem.place && <small>{problem.place}</small>}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}
