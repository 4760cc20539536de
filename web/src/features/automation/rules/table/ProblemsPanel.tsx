import { useState } from "react";
import { ProblemList } from "../../../../shared/editing";
import { Button, Checkbox, WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";
import type { TableProblem } from "./problems";
import { RowLinks } from "./RowLinks";
import type { Feedback } from "./useFeedback";

const maxListed = 100;

interface ProblemsPanelProps {
  feedback: Feedback;
  selected: TableProblem | undefined;
  onSelect: (problem: TableProblem) => void;
  showRow: (row: number) => void;
  showTest: () => void;
}

export function ProblemsPanel({ feedback, selected, onSelect, showRow, showTest }: ProblemsPanelProps) {
  const [showsRemarks, setShowsRemarks] = useState(false);
  const { analysis, problems, test } = feedback;
  const example = selected?.example;
  return (
    <WhenLoaded result={analysis}>
      {({ located, complete, problems: mistakes }) => {
        const listed = showsRemarks ? located : problems;
        return (
          <>
            <ProblemList problems={listed.slice(0, maxListed)} onSelect={onSelect} />
            <div className="rules-pane stack">
              {listed.length > maxListed && (
                <p className="muted">{t("andMore", { remaining: listed.length - maxListed })}</p>
              )}
              {mistakes.length > 0 ? (
                <p className="muted">{t("unsavedMistakes")}</p>
              ) : (
                !complete && <p className="muted">{t("incomplete")}</p>
              )}
              {located.length > problems.length && (
                <Checkbox label={t("showRemarks")} checked={showsRemarks} onChange={setShowsRemarks} />
              )}
            </div>
            {selected && (example || selected.rows.length > 1) && (
              <div className="rules-problem-actions rules-pane rules-wrap">
                <RowLinks rows={selected.rows} showRow={showRow} />
                {example && (
                  <Button
                    size="small"
                    onClick={() => {
                      test.run(example);
                      showTest();
                    }}
                  >
                    {t("tryExample")}
                  </Button>
                )}
              </div>
            )}
          </>
        );
      }}
    </WhenLoaded>
  );
}
