import { type KeyboardEvent, useState } from "react";
import { formatDateTime } from "../../../../shared/text";
import { Badge, Banner, Button, Checkbox, Dialog, Field, TextArea } from "../../../../shared/ui";
import { NoReplyWarning } from "../conversation/NoReplyWarning";
import { maxTextLength } from "../model/outgoing";
import { hasReply } from "../model/unsent";
import type { Work } from "../model/work";
import { useDesktop, useDraft } from "../state/context";
import { type MacroRun, MacroRuns } from "./MacroRuns";
import { obstacleOf, replyPlan, snoozeEnd } from "./perform";
import { hasText, isPending, leaves, type Step } from "./steps";
import { t } from "./texts";
import "./Macros.css";

const maxRows = 6;

/** A macro's preview, its progress, and after a failure the account of what was done. */
export function RunDialog({ work, run }: { work: Work; run: MacroRun }) {
  const desktop = useDesktop();
  const runs = MacroRuns.of(desktop);
  const [draft] = useDraft(work.id);
  const [isHidden, setHidden] = useState(false);
  const { steps, startedAt, current } = run;
  const isRunning = current !== undefined;
  if (isHidden && !isRunning) setHidden(false);
  if (isHidden) return null;
  const obstacles = steps.map((step) =>
    isPending(step) && !isRunning ? obstacleOf(desktop, work, step, steps) : undefined,
  );
  const canRun = steps.some(isPending) && !obstacles.some(Boolean);
  const start = () => canRun && runs.run(work.id);
  const startOnModEnter = ({ key, ctrlKey, metaKey }: KeyboardEvent) =>
    key === "Enter" && (ctrlKey || metaKey) && start();
  const close = () => (isRunning ? setHidden(true) : runs.set(work.id, undefined));
  const footer = (
    <>
      <Button onClick={close}>{t(isRunning ? "hide" : startedAt ? "stop" : "cancel")}</Button>
      <Button
        variant="primary"
        data-autofocus={canRun || undefined}
        busy={isRunning}
        disabled={!canRun && !isRunning}
        onClick={start}
      >
        {t(startedAt && !isRunning ? "retry" : "run")}
      </Button>
    </>
  );
  const account = { done: steps.filter(({ isDone }) => isDone).length, count: steps.length };
  const isToCome = (type: Step["type"]) => steps.some((step) => step.type === type && isPending(step));
  return (
    <Dialog title={run.name} description={run.description} footer={footer} onClose={close}>
      <div className="stack">
        {startedAt && !isRunning && <Banner tone="warning">{t("account", account)}</Banner>}
        {hasReply(draft) && steps.some((step) => isPending(step) && leaves(step)) && <Banner>{t("draftStays")}</Banner>}
        {isToCome("end") && !isToCome("reply") && <NoReplyWarning work={work} />}
        <ol className="macro-steps" aria-label={t("steps")} onKeyDown={startOnModEnter}>
          {steps.map((step, index) => (
            <StepRow
              // biome-ignore lint/suspicious/noArrayIndexKey: the steps of a run never move.
              key={index}
              run={run}
              index={index}
              step={step}
              isPublic={!!replyPlan(desktop, work)?.isPublic}
              obstacle={obstacles[index]}
              onChange={(change) => runs.changeStep(work.id, index, change)}
            />
          ))}
        </ol>
      </div>
    </Dialog>
  );
}

interface StepRowProps {
  run: MacroRun;
  index: number;
  step: Step;
  isPublic: boolean;
  obstacle?: string;
  onChange: (change: Partial<Step>) => void;
}

function StepRow({ run: { startedAt, current }, index, step, isPublic, obstacle, onChange }: StepRowProps) {
  const { isChosen, isDone, key } = step;
  const isLocked = isDone || current !== undefined;
  const problem = isPending(step) ? (obstacle ?? step.failure) : undefined;
  return (
    <li>
      <div className="row">
        <Checkbox
          label={titleOf(step, isPublic)}
          checked={isChosen}
          disabled={isLocked}
          onChange={(isChosen) => onChange({ isChosen })}
        />
        {startedAt && <StepState step={step} isCurrent={index === current} />}
      </div>
      {hasText(step) && isPending(step) ? (
        <Field label={t("textOf", { number: index + 1 })} hideLabel error={problem}>
          <TextArea
            rows={Math.min((step.text ?? "").split("\n").length + 1, maxRows)}
            dir="auto"
            maxLength={maxTextLength.note}
            value={step.text ?? ""}
            // A text that may have been sent must stay as it is.
            readOnly={isLocked || !!key}
            onChange={({ target }) => onChange({ text: target.value })}
          />
        </Field>
      ) : (
        problem && <p className="macro-problem">{problem}</p>
      )}
    </li>
  );
}

function titleOf(step: Step, isPublic: boolean): string {
  const { type, name = "" } = step;
  if (type === "reply") return t(isPublic ? "step.publicReply" : "step.reply");
  if (type === "insert" || type === "note" || type === "end") return t(`step.${type}`);
  return t(`step.${type}`, { name: type === "snooze" ? formatDateTime(snoozeEnd(step)) : name });
}

function StepState({ step: { isDone, isChosen, failure, key }, isCurrent }: { step: Step; isCurrent: boolean }) {
  if (isDone) return <Badge tone="success">{t("done")}</Badge>;
  if (isCurrent) return <Badge tone="accent">{t("running")}</Badge>;
  if (!isChosen) return <Badge>{t("leftOut")}</Badge>;
  if (failure && key) return <Badge tone="warning">{t("unconfirmed")}</Badge>;
  return failure ? <Badge tone="danger">{t("failed")}</Badge> : <Badge>{t("notRun")}</Badge>;
}
