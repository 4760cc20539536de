import { ApiError, api } from "../../../../shared/api";
import { extensionOf } from "../../../../shared/channels";
import { CaseDrafts } from "../../../../shared/workitem";
import type { Outgoing } from "../model/outgoing";
import type { Work } from "../model/work";
import { closeAndMoveOn } from "../navigation";
import type { Desktop } from "../state/Desktop";
import { itemPropsOf } from "../task/itemProps";
import { t } from "../texts";

export type Target = { queue: string } | { agent: string };
export type DialOutcome = "connected" | "busy" | "noAnswer" | "wrongNumber" | "machine" | "failed";

/** What an agent can do with a conversation. Each resolves once the screen shows the result, and throws if refused. */
export function commandsFor(desktop: Desktop, work: Work) {
  const { id, segment } = work;
  const request = { path: { id } };
  const apply = (sent: Promise<unknown>) => sent.finally(() => desktop.reloadAfterChange(id));
  const switchTo = (kind: "reply" | "consult") => desktop.drafts.update(id, { kind });

  /** The cluster refuses an agent's replies and edits after the agent has left, so they go first. */
  const leaveWith = async (send: () => Promise<unknown>) => {
    await awaitReplies(desktop, id, desktop.outbox.refusedReplies(id));
    await desktop.conversation(id)?.script.save();
    const task = itemPropsOf(desktop, work);
    if (task?.canEdit) await CaseDrafts.of(desktop.me).save(task);
    await apply(send());
  };

  return {
    sendReply: () => sendReply(desktop, work),
    handle: (change: "hold" | "resume" | "park" | "unpark") =>
      work.data.item && (change === "resume" || change === "unpark")
        ? apply(api.post("/workitems/{id}/resume", request))
        : apply(api.post(`/conversations/{id}/${change}`, request)),
    pause: () => apply(api.post("/workitems/{id}/pause", request)),
    giveBack: () => leaveWith(() => api.post("/workitems/{id}/requeue", request)),
    complete: (status?: string) =>
      leaveWith(() => api.post("/workitems/{id}/complete", { ...request, body: { status } })),
    end: () => leaveWith(() => api.post("/conversations/{id}/end", request)),
    transfer: (body: Target) => leaveWith(() => api.post("/conversations/{id}/transfer", { ...request, body })),
    snooze: (until: string) => leaveWith(() => api.post("/conversations/{id}/snooze", { ...request, body: { until } })),
    completeConsult: () => leaveWith(() => api.post("/conversations/{id}/consult/complete", request)),
    consult: async (body: Target) => {
      await apply(api.post("/conversations/{id}/consult", { ...request, body }));
      switchTo("consult");
    },
    // The tab changes before the response, because the agent's next words are already for the other party.
    cancelConsult: () => {
      switchTo("reply");
      return apply(api.post("/conversations/{id}/consult/cancel", request));
    },
    swapConsult: () => {
      switchTo(work.data.conversation?.consult === "held" ? "consult" : "reply");
      return apply(api.post("/conversations/{id}/consult/swap", request));
    },
    conference: (agent: string) => apply(api.post("/conversations/{id}/participants", { ...request, body: { agent } })),
    remove: (participant: string) =>
      apply(api.delete("/conversations/{id}/participants/{segment}", { path: { id, segment: participant } })),
    leave: async () => {
      const path = { id, segment: segment?.id ?? "" };
      await leaveWith(() => api.delete("/conversations/{id}/participants/{segment}", { path }));
      if (segment?.role === "consult") closeAndMoveOn(desktop, id);
    },
    wrapUp: async (finished: string, code: string, notes: string) => {
      desktop.summaryEdits.save();
      await desktop.conversation(id)?.script.save();
      await apply(api.post("/segments/{id}/wrap-up", { path: { id: finished }, body: { code, notes } }));
    },
    requestWrapUp: () => apply(api.post("/segments/{id}/after-contact-work", { path: { id: segment?.id ?? "" } })),
    reportCall: (outcome: DialOutcome) =>
      apply(api.post("/callbacks/{id}/attempts", { ...request, body: { outcome } })),
  };
}

/** Sends the reply's draft, and resolves once the server has every reply. */
async function sendReply(desktop: Desktop, work: Work): Promise<void> {
  const refusal = desktop.unsent.send(work, "reply");
  if (refusal) throw new ApiError(409, { detail: refusal.message });
  extensionOf(work.data.channel).clearDraft?.(work.id);
  await awaitReplies(desktop, work.id, []);
}

/**
 * Waits for the replies that are being sent. Throws if one is late, or is refused and not among those `seen` by the
 * agent.
 */
async function awaitReplies({ outbox }: Desktop, id: string, seen: readonly Outgoing[]): Promise<void> {
  if (!(await outbox.settled(id, "reply"))) throw new ApiError(409, { detail: t("repliesUnsent") });
  const refused = outbox.refusedReplies(id).find((entry) => !seen.includes(entry));
  if (refused) throw new ApiError(409, { detail: t("replyRefused", { reason: refused.reason ?? "" }) });
}
