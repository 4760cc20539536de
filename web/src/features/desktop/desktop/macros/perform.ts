import { ApiError, api, serverNow } from "../../../../shared/api";
import { accountChannel, replyHtml, withHtml } from "../../../../shared/channels";
import { htmlOfChatMarkup } from "../../../../shared/richtext";
import { withoutChatMarkup } from "../../../../shared/text/chatMarkup";
import { channelRefusal, planReply } from "../channel/replying";
import { commandsFor } from "../conversation/commands";
import { emptyDraft } from "../model/composing";
import { isWritten } from "../model/conversationData";
import { retryWindowMs } from "../model/outgoing";
import { joinLines } from "../model/unsent";
import { allowedActions, type Work, writableKinds } from "../model/work";
import type { Desktop } from "../state/Desktop";
import { isPending, leaves, type Step, textObstacle } from "./steps";
import { t } from "./texts";

export const snoozeEnd = ({ minutes }: Step) => new Date(serverNow() + (minutes ?? 0) * 60_000).toISOString();

/** Returns how a reply would leave. Of the draft it takes only the choice to stay private. */
export function replyPlan({ drafts }: Desktop, { id, data }: Work) {
  const isPrivate = drafts.of(id).get().options?.visibility === "private";
  return data.channel && planReply(data.channel, isPrivate ? { visibility: "private" } : {});
}

/** Returns why a step cannot run now. `all` are the steps of its macro. */
export function obstacleOf(desktop: Desktop, work: Work, step: Step, all: readonly Step[]): string | undefined {
  const { type, key, text } = step;
  // An earlier attempt may have succeeded, and only repeating it shows that.
  if (key) return undefined;
  const canReply = writableKinds(work).includes("reply");
  if ((type === "reply" || type === "insert") && !canReply) return t("cannotReply");
  if (type === "reply" && accountChannel(work.data.conversation)) {
    const draft = { ...emptyDraft, reply: text ?? "", options: replyPlan(desktop, work)?.options };
    return textObstacle(step) ?? channelRefusal(work.data.channel, draft, serverNow());
  }
  if (type === "end" && work.data.item) return t("notForItems");
  if (type === "snooze" && !isWritten(work.data.conversation?.mediaType ?? "")) return t("onlyWritten");
  const isAllowed = allowedActions(work).includes(type === "end" ? "end" : "transfer");
  if (leaves(step) && !isAllowed && !hasLeft(work, step)) return t("cannotLeave");
  const willEnd = all.some((each) => each.type === "end" && (each.isDone || isPending(each)));
  if (type === "wrapUp" && !willEnd && !work.wrapUp) return t("needsEnd");
  return step.obstacle ?? textObstacle(step);
}

/** Whether the conversation already is where the step takes it. */
function hasLeft({ data: { conversation }, segment }: Work, { type, key }: Step): boolean {
  if (type === "end") return conversation?.state === "ended";
  if (!key) return false;
  return type === "snooze" ? conversation?.state === "snoozed" : !segment && conversation?.state !== "ended";
}

/** Performs one step with the agent's own rights. `step` is as it was before this attempt, whose key is `key`. */
export async function perform(desktop: Desktop, work: Work, step: Step, key: string): Promise<unknown> {
  const commands = commandsFor(desktop, work);
  const { type, labels, queue, agent } = step;
  const path = { id: work.id };
  if (leaves(step) && hasLeft(work, step)) return undefined;
  switch (type) {
    case "reply":
    case "note":
      return send(desktop, work, type, step.text?.trim() ?? "", key);
    case "insert":
      return insert(desktop, work, step.text ?? "");
    case "addLabels":
      return api.post("/conversations/{id}/labels", { path, body: { add: labels ?? [] } });
    case "removeLabels":
      return api.post("/conversations/{id}/labels", { path, body: { remove: labels ?? [] } });
    case "transfer":
      return commands.transfer(queue ? { queue } : { agent: agent ?? "" });
    case "snooze":
      return commands.snooze(snoozeEnd(step));
    case "end":
      return commands.end();
    case "wrapUp": {
      const segment = work.wrapUp?.segment;
      if (!segment) throw new ApiError(409, { detail: t("needsEnd") });
      return commands.wrapUp(segment.id, step.wrapUpCode ?? "", segment.notes ?? "");
    }
  }
}

const isMail = ({ data }: Work) => data.channel?.account.mediaType === "email";

/** Adds a text below the draft. In a mail, its markup becomes formatting, as that of a standard response does. */
function insert({ drafts }: Desktop, work: Work, text: string): void {
  const draft = drafts.of(work.id).get();
  const reply = joinLines(draft.reply, isMail(work) ? withoutChatMarkup(text) : text);
  const options = isMail(work) ? withHtml(draft.options, replyHtml(draft) + htmlOfChatMarkup(text)) : draft.options;
  drafts.update(work.id, { kind: "reply", reply, options });
}

/** Sends a text through the outbox, in order with the agent's own, and without touching the draft. */
async function send(desktop: Desktop, work: Work, kind: "reply" | "note", text: string, key: string): Promise<void> {
  const { outbox } = desktop;
  const find = () => outbox.of(work.id).find((entry) => entry.key === key);
  const plain = kind === "reply" ? replyPlan(desktop, work)?.options : undefined;
  const options = plain && isMail(work) ? withHtml(plain, htmlOfChatMarkup(text)) : plain;
  outbox.add({ conversation: work.id, kind, text, attachments: [], options }, key);
  const earlier = find();
  if (earlier?.state === "stalled") outbox.retry(earlier);
  await outbox.entries.until(() => find()?.state !== "sending", retryWindowMs);
  const entry = find();
  if (!entry) return;
  if (entry.state !== "refused") throw new ApiError(504, { detail: t("stillSending") });
  // The macro keeps the text, so the thread need not offer it too.
  outbox.remove(key);
  throw new ApiError(409, { detail: entry.reason });
}
