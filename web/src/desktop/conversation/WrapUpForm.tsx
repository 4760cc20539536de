import { type FormEvent, type KeyboardEvent, useState } from "react";
import { errorMessage, type ResponseOf, useAction } from "../../api";
import { Banner, Button, TextArea, toast } from "../../ui";
import { SummaryEditor } from "../assist/SummaryEditor";
import { useProposal } from "../assist/useAssist";
import { Countdown } from "../Countdown";
import type { Work, WrapUp } from "../model/work";
import { closeAndMoveOn } from "../paths";
import { useDesktop, useDraft } from "../state/context";
import { t } from "../texts";
import { commandsFor } from "./commands";
import { WrapUpCodes } from "./WrapUpCodes";

interface WrapUpFormProps {
  work: Work;
  wrapUp: WrapUp;
  codes: ResponseOf<"get", "/conversations/{id}/wrap-up-codes">;
  summary: string;
  /** Given if the agent may leave without a code. */
  onSkip?: () => void;
}

const maxNotesLength = 4096;

export function WrapUpForm({ work, wrapUp: { segment, until }, codes, summary, onSkip }: WrapUpFormProps) {
  const desktop = useDesktop();
  const proposal = useProposal(work);
  const [draft, updateDraft] = useDraft(work.id);
  const [wasSubmitted, setSubmitted] = useState(false);
  const nameOfCode = (id: string | null | undefined) => codes.items.find((each) => each.id === id)?.name;
  const code = (nameOfCode(draft.wrapUpCode) ? draft.wrapUpCode : segment.wrapUpCode) ?? "";
  const notes = draft.wrapUpNotes ?? segment.notes ?? "";
  const addToNotes = (text: string) => {
    if (!notes.includes(text)) updateDraft({ wrapUpNotes: `${notes.trim()}\n${text}`.trim().slice(0, maxNotesLength) });
  };

  const finish = useAction(async () => {
    await commandsFor(desktop, work).wrapUp(segment.id, code, notes);
    toast(t("wrappedUp", { code: nameOfCode(code) ?? code }));
    // The customer may have written again, and be back with this agent.
    const isOver = !desktop.work.get().find(({ id }) => id === work.id)?.segment;
    if (isOver) closeAndMoveOn(desktop, work.id);
    else updateDraft({ wrapUpCode: undefined, wrapUpNotes: undefined });
  });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setSubmitted(true);
    if (code) finish.run();
    else event.currentTarget.querySelector<HTMLElement>("[type=radio]")?.focus();
  };
  const submitOnModEnter = (event: KeyboardEvent) => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) submit(event);
  };

  const defaultName = nameOfCode(codes.default);
  const hint = segment.wrapUpByDefault
    ? t("timeRanOut")
    : until && defaultName
      ? t("defaultCodeHint", { code: defaultName })
      : undefined;
  return (
    <form className="wrap-up" aria-label={t("wrapUp")} onSubmit={submit} onKeyDown={submitOnModEnter}>
      <div className="row">
        <h3>{t("wrapUp")}</h3>
        <p className="muted">{summary}</p>
        {until && <Countdown until={until} label={t("timeForWrapUp")} />}
      </div>
      <SummaryEditor work={work} onCopy={addToNotes} />
      <WrapUpCodes
        codes={codes.items}
        predicted={proposal?.value?.codes ?? []}
        chosen={code}
        hint={hint}
        error={wasSubmitted && !code ? t("chooseCode") : undefined}
        onChoose={(wrapUpCode) => updateDraft({ wrapUpCode })}
      />
      <TextArea
        aria-label={t("notes")}
        placeholder={t("wrapUpNotesHint")}
        rows={2}
        maxLength={maxNotesLength}
        value={notes}
        onChange={(event) => updateDraft({ wrapUpNotes: event.target.value })}
      />
      {finish.error !== undefined && <Banner tone="danger">{errorMessage(finish.error)}</Banner>}
      <div className="wrap-up-buttons">
        {onSkip && <Button onClick={onSkip}>{t(segment.wrapUpCode ? "close" : "closeWithoutCode")}</Button>}
        <Button type="submit" variant="primary" busy={finish.busy}>
          {t("finishWrapUp")}
        </Button>
      </div>
    </form>
  );
}
