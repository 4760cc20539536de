import type {
  ContentLimits,
  ConversationChannel,
  ReceivedMessage,
  ReplyOptions,
} from "../../../../shared/api/generated";
import type { ReplyDraft } from "../../../../shared/channels";
import { withdrawalOf } from "../../../../shared/channels/withdrawn";
import { allowsFileType } from "../model/files";
import { t as desktopText } from "../texts";
import { t } from "./texts";

/** The way that a draft would be sent. The server applies the same rules. */
export interface ReplyPlan {
  /** They always name the visibility, so that a reply is sent as the composer showed it. */
  options: ReplyOptions;
  isPublic: boolean;
  limits?: ContentLimits;
  posts: ReceivedMessage[];
  /** Absent if no reply window applies. */
  windowEndsAt?: number;
}

export function planReply(channel: ConversationChannel, chosen: ReplyOptions = {}): ReplyPlan {
  const { capabilities } = channel.account;
  const visibility = chosen.visibility ?? channel.visibility;
  const isPublic = visibility === "public";
  const all = channel.received.filter((each) => each.visibility === "public");
  const current = all.filter(({ number }) => number === chosen.inReplyTo || !withdrawalOf(channel, number));
  const posts = current.length > 0 ? current : all.slice(-1);
  const inReplyTo = chosen.inReplyTo ?? (isPublic ? posts.at(-1)?.number : undefined);
  const target = inReplyTo ?? channel.received.at(-1)?.number;
  const answersPost = isPublic || all.some(({ number }) => number === target);
  return {
    options: { ...chosen, visibility, inReplyTo },
    isPublic,
    limits: (isPublic ? capabilities.posts : capabilities.messages) ?? undefined,
    posts,
    windowEndsAt: channel.windowEndsAt && !answersPost ? Date.parse(channel.windowEndsAt) : undefined,
  };
}

/** Returns why no free text can be sent now. */
export function replyBlock(channel: ConversationChannel, { windowEndsAt }: ReplyPlan, now: number): string | undefined {
  const { mediaType, capabilities } = channel.account;
  // A mailbox that can send can also start a conversation.
  if (mediaType === "email" && capabilities.initiation === "never") return t("noOutgoingServer");
  if (channel.optedOut) return t("optedOut");
  if (windowEndsAt === undefined || now < windowEndsAt) return undefined;
  const { templates, windowHours } = capabilities;
  return t(templates ? "onlyTemplates" : "windowClosed", { hours: windowHours ?? 0 });
}

/** Returns why the channel would refuse the draft. */
export function channelRefusal(
  channel: ConversationChannel | undefined,
  draft: ReplyDraft,
  now: number,
): string | undefined {
  if (!channel) return t("notLoaded");
  const plan = planReply(channel, draft.options);
  const { limits } = plan;
  if (replyBlock(channel, plan, now)) return t("blocked");
  if (!limits) return undefined;
  const length = [...draft.reply.trim()].length;
  if (length > limits.textLength) return desktopText("tooLong", { length, limit: limits.textLength });
  const file = draft.attachments.find(({ contentType }) => !allowsFileType(limits, contentType));
  if (file) return t("fileNotAllowed", { name: file.name });
  return draft.attachments.length > limits.fileCount
    ? desktopText("tooManyFiles", { count: limits.fileCount })
    : undefined;
}

/** Returns the options of a draft that takes back a refused reply. Text that may be private never becomes public. */
export function restoredOptions(refused: ReplyOptions, draft: ReplyDraft): ReplyOptions | undefined {
  const hasContent = draft.reply !== "" || draft.attachments.length > 0;
  return hasContent && refused.visibility === "public" ? draft.options : { ...refused, template: undefined };
}
