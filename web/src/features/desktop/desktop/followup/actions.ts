import { api } from "../../../../shared/api";
import type { Conversation, Message } from "../../../../shared/api/generated";
import { navigate } from "../../../../shared/router";
import { toast } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { conversationPath } from "../paths";
import type { Desktop } from "../state/Desktop";
import { t } from "./texts";

export const wake = (id: string) => api.post("/conversations/{id}/wake", { path: { id }, body: {} });

export const reopen = (id: string, queue?: string) =>
  api.post("/conversations/{id}/reopen", { path: { id }, body: { queue } });

/** Shows a woken or reopened conversation if it has gone to this agent, and otherwise says where it went. */
export async function followReturn(desktop: Desktop | undefined, request: Promise<Conversation>): Promise<void> {
  const returned = request.then(({ id, followUp }) => ({
    id,
    conversation: desktop && followUp?.agent === desktop.me ? id : undefined,
  }));
  const own = await desktop?.openStarted(returned);
  const { id } = await returned;
  await desktop?.reloadAfterChange(id);
  if (own) navigate(conversationPath(own));
  else toast(t("returned"));
}

/** Sends a failed reply again, with its files, recipients and visibility. */
export function sendAgain({ outbox }: Desktop, { id, channel }: ConversationData, message: Message): void {
  const { number, text, attachments } = message;
  const options = channel && (channel.sent.find((sent) => sent.number === number)?.options ?? {});
  outbox.add({ conversation: id, kind: "reply", text, attachments, options });
}
