import closeIcon from "icons/x-lg.svg";
import { useEffect, useRef } from "react";
import { api, useLoad } from "../../api";
import { Button, ErrorState, Skeleton, useCommands } from "../../ui";
import { endText } from "../../workitem";
import { SummaryEditor } from "../assist/SummaryEditor";
import { type ConversationData, nameOf } from "../model/conversationData";
import type { Work } from "../model/work";
import { closeAndMoveOn } from "../paths";
import { shortcuts } from "../shortcuts";
import { useDesktop, useDraft } from "../state/context";
import { t as taskText } from "../task/texts";
import { t } from "../texts";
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

  // The panel takes the focus, and not one of its controls: the agent may be in the middle of typing a reply.
  useEffect(() => {
    if (!segment) root.current?.focus();
  }, [segment]);

  const unsent = segment ? "" : draft.reply || draft.note || draft.consult;
  return (
    <div ref={root} className="finished" tabIndex={-1}>
      {unsent && (
        <p className="finished-draft">
          <strong>{t("unsentDraft")}</strong> {unsent}
        </p>
      )}
      {wrapUp && codes.data?.items.length ? (
        <WrapUpForm work={work} wrapUp={wrapUp} codes={codes.data} summary={summarise(work)} onSkip={close} />
      ) : (
        <>
          <div className="finished-bar">
            <p>{summarise(work)}</p>
            {close && <Button onClick={close}>{t("close")}</Button>}
          </div>
          {wrapUp && codes.loading && <Skeleton lines={2} />}
          {!codes.loading && <SummaryEditor work={work} />}
          {codes.error !== undefined && <ErrorState error={codes.error} onRetry={codes.reload} />}
        </>
      )}
    </div>
  );
}

function summarise({ segment, data }: Work): string {
  return segment ? t("earlierPart") : whereabouts(data);
}

function whereabouts({ conversation, names, item }: ConversationData): string {
  if (item) return endText(item) ?? taskText("noLongerYours");
  if (!conversation || conversation.state === "ended") return t("hasEnded");
  if (conversation.owner) return t("isWith", { agent: nameOf(names, "agents", conversation.owner) });
  return t("isWaiting", { queue: nameOf(names, "queues", conversation.queue) });
}
