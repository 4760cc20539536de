import closeIcon from "icons/x-lg.svg";
import { useEffect, useLayoutEffect, useRef } from "react";
import { api, useLoad } from "../../../../shared/api";
import { useStore } from "../../../../shared/state";
import { Button, ConfirmDialog, ErrorState, isTextField, Skeleton, useCommands } from "../../../../shared/ui";
import { endText } from "../../../../shared/workitem";
import { SummaryEditor } from "../assist/SummaryEditor";
import { useFollowUpRights } from "../followup/rights";
import { t as followUpText } from "../followup/texts";
import { type ConversationData, nameOf } from "../model/conversationData";
import { hasReply, unsavedNotes } from "../model/unsent";
import type { Work } from "../model/work";
import { closeAndMoveOn, discardAndMoveOn } from "../navigation";
import { shortcuts } from "../shortcuts";
import { useDesktop, useDraft } from "../state/context";
import { t as taskText } from "../task/texts";
import { t } from "../texts";
import { CommandButton } from "./CommandButton";
import { NotesField, UnsentReplyField } from "./UnsentFields";
import { WrapUpForm } from "./WrapUpForm";
import "./Finished.css";

/** Takes the composer's place after the agent's part: the wrap-up, or a button that closes the conversation. */
export function Finished({ work }: { work: Work }) {
  const { id, wrapUp, segment } = work;
  const desktop = useDesktop();
  const root = useRef<HTMLDivElement>(null);
  const [draft] = useDraft(id);
  const codes = useLoad(
    async (signal) => (wrapUp ? api.get("/conversations/{id}/wrap-up-codes", { path: { id }, signal }) : null),
    [id, wrapUp?.segment.id],
  );
  const close = wrapUp?.isRequired ? undefined : () => closeAndMoveOn(desktop, id);
  const command = { id: "desktop.close", label: t("closeConversation"), group: t("conversation"), icon: closeIcon };
  useCommands(close ? [{ ...command, shortcut: shortcuts.end, run: close }] : []);

  // The panel takes the focus, and not one of its buttons: the agent may be about to type.
  useEffect(() => {
    if (!segment && !isTextField(document.activeElement)) root.current?.focus();
  }, [segment]);

  // A returning customer ends an optional wrap-up. The notes being typed continue as a note, never as a reply.
  useLayoutEffect(
    () => () => {
      const now = desktop.find(id);
      if (
        !isTextField(document.activeElement) ||
        document.activeElement.closest(".finished") === null ||
        !now?.segment ||
        now.wrapUp
      )
        return;
      const { wrapUpNotes = "" } = desktop.drafts.of(id).get();
      desktop.drafts.append(id, "note", wrapUpNotes);
      desktop.drafts.update(id, { kind: "note", wrapUpNotes: undefined });
    },
    [desktop, id],
  );

  const { mayReopen } = useFollowUpRights(work);
  const hasNotes = draft.wrapUpNotes !== undefined || unsavedNotes(work, draft) !== "";
  return (
    <div ref={root} className="finished" tabIndex={-1}>
      {!segment && hasReply(draft) && <UnsentReplyField conversation={id} />}
      {!segment && <DiscardDialog work={work} />}
      {wrapUp && codes.data?.items.length ? (
        <WrapUpForm work={work} wrapUp={wrapUp} codes={codes.data} summary={summarise(work)} onSkip={close} />
      ) : (
        <>
          <div className="finished-bar">
            <p>{summarise(work)}</p>
            {mayReopen && <CommandButton command="desktop.reopen">{followUpText("reopen")}</CommandButton>}
            {close && <Button onClick={close}>{t("close")}</Button>}
          </div>
          {hasNotes && <NotesField work={work} hint={t("notesSavedOnClose")} />}
          {wrapUp && codes.loading && <Skeleton lines={2} />}
          {!codes.loading && <SummaryEditor work={work} />}
          {codes.error !== undefined && <ErrorState error={codes.error} onRetry={codes.reload} />}
        </>
      )}
    </div>
  );
}

/** Asks before closing discards a reply, a refused note or edits of case data. */
function DiscardDialog({ work }: { work: Work }) {
  const desktop = useDesktop();
  useEffect(() => () => desktop.closing.set(undefined), [desktop]);
  if (useStore(desktop.closing) !== work.id) return null;
  const discard = () => {
    desktop.unsent.discardReplies(work);
    discardAndMoveOn(desktop, work.id);
  };
  return (
    <ConfirmDialog
      title={t("discardQuestion")}
      description={t(work.data.item ? "discardEditsHint" : "discardHint")}
      confirmLabel={t("discardAndClose")}
      danger
      onConfirm={discard}
      onClose={() => desktop.closing.set(undefined)}
    />
  );
}

function summarise({ segment, data }: Work): string {
  return segment ? t("earlierPart") : whereabouts(data);
}

function whereabouts({ conversation, names, item }: ConversationData): string {
  if (item) return endText(item) ?? taskText("noLongerYours");
  if (!conversation || conversation.state === "ended") return t("hasEnded");
  if (conversation.state === "snoozed") return followUpText("isSnoozed");
  if (conversation.owner) return t("isWith", { agent: nameOf(names, "agents", conversation.owner) });
  return t("isWaiting", { queue: nameOf(names, "queues", conversation.queue) });
}
