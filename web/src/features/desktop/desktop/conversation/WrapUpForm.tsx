import { type FormEvent, type KeyboardEvent, useState } from "react";
import { errorMessage, type ResponseOf, useAction } from "../../../../shared/api";
import { Banner, Button, toast } from "../../../../shared/ui";
import { SummaryEditor } from "../assist/SummaryEditor";
import { useProposal } from "../assist/useAssist";
import { Countdown } from "../Countdown";
import { joinLines, maxWrapUpNotes, withWrapUpNotes, wrapUpNotes } from "../model/unsent";
import type { Work, WrapUp } from "../model/work";
import { closeAndMoveOn } from "../navigation";
import { useDesktop, useDraft } from "../state/context";
import { t } from "../texts";
import { commandsFor } from "./commands";
import { NotesField } from "./UnsentFields";
import { WrapUpCodes } from "./WrapUpCodes";

interface WrapUpFormProps {
  work: Work;
  wrapUp: WrapUp;
  codes: ResponseOf<"get", "/conversations/{id}/wrap-up-codes">;
  summary: string;
  /** Given if the agent may leave without a code. */
  onSkip?: () => void;
}

export function WrapUpForm({ work, wrapUp: { segment, until }, codes, summary, onSkip }: WrapUpFormProps) {
  const desktop = useDesktop();
  const proposal = useProposal(work);
  const [draft, updateDraft] = useDraft(work.id);
  const [wasSubmitted, setSubmitted] = useState(false);
  const nameOfCode = (id: string | null | undefined) => codes.items.find((each) => each.id === id)?.name;
  const code = (nameOfCode(draft.wrapUpCode) ? draft.wrapUpCode : segment.wrapUpCode) ?? "";
  const notes = wrapUpNotes(work, draft);
  const isLong = [...notes].length > maxWrapUpNotes;
  const addToNotes = (text: string) => {
    if (!notes.includes(text)) updateDraft(withWrapUpNotes(work, joinLines(notes.trim(), text)));
  };

  const finish = useAction(async () => {
    if (isLong && desktop.unsent.saveNotes(work)) await desktop.outbox.settled(work.id, "note");
    await commandsFor(desktop, work).wrapUp(segment.id, code, [...notes].slice(0, maxWrapUpNotes).join(""));
    if (wrapUpNotes(work, desktop.drafts.of(work.id).get()) !== notes) return toast(t("notesChanged"), "warning");
    toast(t("wrappedUp", { code: nameOfCode(code) ?? code }));
    updateDraft({ wrapUpCode: undefined, ...withWrapUpNotes(work, undefined) });
    // The customer may have written again, and be back with this agent.
    if (!desktop.find(work.id)?.segment) await closeAndMoveOn(desktop, work.id);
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
      <WrapUpCodes
        codes={codes.items}
        predicted={proposal?.value?.codes ?? []}
        chosen={code}
        hint={hint}
        error={wasSubmitted && !code ? t("chooseCode") : undefined}
        onChoose={(wrapUpCode) => updateDraft({ wrapUpCode })}
      />
      <NotesField work={work} hint={isLong ? t("longNotes", { limit: maxWrapUpNotes }) : undefined} />
      <SummaryEditor work={work} onCopy={addToNotes} />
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
