import testIcon from "icons/check2-square.svg";
import yamlIcon from "icons/code-slash.svg";
import playIcon from "icons/play.svg";
import trashIcon from "icons/trash3.svg";
import { Badge, Button, EmptyState, IconButton, WhenLoaded } from "../../../../shared/ui";
import { type Fields, fieldsOf, itemsOf, textOf } from "../model/json";
import { asSentence } from "../model/problems";
import { t } from "../texts";
import type { Editor } from "./useEditor";

interface TestsPanelProps {
  editor: Editor;
  /** The position of the test whose path the graph shows. */
  selected?: number;
  onSelect: (position: number) => void;
  onReplay: (test: Fields) => void;
}

const tones = { passed: "success", failed: "danger", notRun: "neutral" } as const;

export function TestsPanel({ editor, selected, onSelect, onReplay }: TestsPanelProps) {
  const tests = itemsOf(editor.flow.tests).map(fieldsOf);
  const simulate = () => editor.setPanel("simulate");
  if (tests.length === 0) {
    const action = editor.canEdit && <Button onClick={simulate}>{t("openSimulator")}</Button>;
    return <EmptyState icon={testIcon} title={t("noTests")} description={t("noTestsHint")} action={action} />;
  }
  const draw = ([position, test]: [number, Fields]) => {
    const name = textOf(test.name);
    const result = editor.check.data?.tests[position];
    const state = result?.name === name ? (result.passed ? "passed" : "failed") : "notRun";
    const problems = editor.problems.filter(({ pointer }) => `${pointer}/`.startsWith(`/tests/${position}/`));
    const failures =
      result?.failures.map(asSentence) ?? problems.map(({ path, message }) => `${path.join(".")}: ${message}`);
    const replay = () => {
      onReplay(test);
      simulate();
    };
    return (
      <li key={position} className="flows-test">
        <div className="flows-line">
          <button type="button" className="row" aria-pressed={position === selected} onClick={() => onSelect(position)}>
            <Badge tone={tones[state]}>{t(`test.${state}`)}</Badge>
            <span>{name}</span>
          </button>
          {editor.canEdit && <IconButton size="small" icon={playIcon} label={t("replay", { name })} onClick={replay} />}
          <IconButton
            size="small"
            icon={yamlIcon}
            label={t("showInYaml", { name })}
            onClick={() => editor.showYaml({ pointer: `/tests/${position}` })}
          />
          {editor.canChange && (
            <IconButton
              size="small"
              icon={trashIcon}
              label={t("remove", { name })}
              onClick={() => editor.edit((flow) => ({ ...flow, tests: tests.filter((other) => other !== test) }))}
            />
          )}
        </div>
        {[...new Set(failures)].map((failure) => (
          <p key={failure}>{failure}</p>
        ))}
      </li>
    );
  };
  return (
    <>
      <WhenLoaded result={editor.check}>
        {() => <ul aria-label={t("panel.tests")}>{[...tests.entries()].map(draw)}</ul>}
      </WhenLoaded>
      <p className="flows-section flows-help">{t("testsHint")}</p>
    </>
  );
}
