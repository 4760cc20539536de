import type { Settings, Status } from "../protocol";
import { plural, t, wording } from "../translation";

export const newStatus: Status = { state: "new", agentRead: 0, customerRead: 0 };

/** @internal */
export interface Situation {
  settings: Settings;
  session: "none" | "loading" | "loaded";
  status: Status;
  /** Whether the thread or the outbox has a message. */
  hasMessages: boolean;
  isReconnecting: boolean;
  /** Whether the server responds, but cannot take or return messages. */
  isDelayed: boolean;
  /** Whether a message waits because the server is overloaded. */
  isBusy: boolean;
  hasExpired: boolean;
  isSignInRefused?: boolean;
  /** Whether an accepted offer replaces the choice of a topic. */
  hasOffer: boolean;
  /** The id of the topic that the visitor has chosen. */
  topic?: string;
}

/** The parts of the panel that depend on the state of the chat. @internal */
export interface Screen {
  stage: "form" | "loading" | "compose" | "ended" | "closed";
  statusLines: string[];
  notice: string;
  /** Whether the visitor can write now. */
  isAvailable: boolean;
  hasLauncher: boolean;
  canEnd: boolean;
  canChangeDetails: boolean;
}

function waitText(seconds: number): string {
  if (seconds < 60) return t("Expected wait: under a minute");
  return seconds < 5400
    ? t("Expected wait: about {minutes} min", { minutes: Math.round(seconds / 60) })
    : plural("Expected wait: about {count} hour", "Expected wait: about {count} hours", Math.round(seconds / 3600));
}

/** Whether nobody is on queue for the visitor's conversation, or for the one that they are about to start. */
function isUnstaffed({ settings, status, hasOffer, topic }: Situation): boolean {
  if (status.state !== "new") return !!status.unstaffed;
  return !hasOffer && settings.topics.every((each) => each.unstaffed || (topic && each.id !== topic));
}

function statusLines(settings: Settings, status: Status, isAway: boolean): string[] {
  const isChat = settings.mode === "chat";
  const agent = status.agentName ?? t("Support");
  switch (status.state) {
    case "new":
      return [settings.open && !isAway ? t("We are here to help") : t("We are away right now")];
    case "selfService":
      return [t("Chatting with our automated assistant")];
    case "waiting":
      if (isAway || !status.position || (!isChat && !settings.open))
        return [isChat && !isAway ? t("Finding someone to help you…") : t("We will reply here as soon as we can")];
      return [
        status.position <= 1
          ? t("You are next in the queue")
          : t("You are number {position} in the queue", { position: status.position }),
        ...(status.waitSeconds == null ? [] : [waitText(status.waitSeconds)]),
      ];
    case "connected":
      return [t("Chatting with {agent}", { agent })];
    case "held":
      return [isChat ? t("{agent} will be right back", { agent }) : t("We will reply here as soon as we can")];
    case "ended":
      return [isChat ? t("This chat has ended") : t("Write again at any time")];
  }
}

function outageNotice({ settings, session, status, isDelayed, isBusy }: Situation): string | undefined {
  if (isBusy)
    return t("We are very busy right now. Keep this page open: we will send your messages as soon as we can.");
  if (isDelayed)
    return t("We have a technical problem. Keep this page open: we will send your messages once it is fixed.");
  if (!(session === "none" ? settings.degraded : status.degraded)) return undefined;
  if (status.state === "new" || status.state === "ended")
    return t("We have a technical problem and cannot start new chats right now. Please try again shortly.");
  return status.state === "selfService"
    ? t("We have a technical problem. Our assistant will continue as soon as it is fixed.")
    : t("We have a technical problem. You can keep chatting, but files have to wait.");
}

/** A deployment that hides while it is closed shows only its own message. */
function closedNotice({ closedMessage, showsClosed, opensAt }: Settings): string {
  if (!showsClosed || !opensAt) return closedMessage;
  const options = { weekday: "long", day: "numeric", month: "short", hour: "numeric", minute: "2-digit" } as const;
  return `${closedMessage}\n${t("We open again {time}.", { time: new Date(opensAt).toLocaleString(wording.locale, options) })}`;
}

export function screen(situation: Situation): Screen {
  const { settings, session, status, hasMessages, isReconnecting, hasExpired, hasOffer } = situation;
  const isChat = settings.mode === "chat";
  const isInProgress = status.state !== "new" && status.state !== "ended";
  const hasForm = settings.askName || settings.askEmail || (settings.topics.length > 1 && !hasOffer);
  const isAvailable = settings.open || !isChat || isInProgress;

  let stage: Screen["stage"] = "compose";
  if (session === "loading") stage = "loading";
  else if (isChat && status.state === "ended") stage = "ended";
  else if (!isAvailable || settings.isPlaceholder) stage = "closed";
  else if (session === "none" && hasForm) stage = "form";

  const showsClosed = !settings.open && (isChat ? !isInProgress : status.state !== "connected");
  const isAway = isUnstaffed(situation);
  let notice = "";
  const outage = outageNotice(situation);
  if (isReconnecting && !situation.isDelayed)
    notice = t("Reconnecting… Your messages will be sent when you are back online.");
  else if (outage && isAvailable) notice = outage;
  else if (showsClosed)
    notice = isChat ? closedNotice(settings) : `${closedNotice(settings)}\n${t("You can still leave us a message.")}`;
  else if (situation.isSignInRefused)
    notice = t("We could not confirm your sign-in, so your earlier messages are hidden. Sign in again to see them.");
  else if (hasExpired) notice = t("Your earlier conversation has expired. You can start a new one.");
  else if (isAway) notice = `${t("Nobody is available right now.")}\n${t("You can still leave us a message.")}`;

  const delay = situation.isBusy ? t("Very busy") : t("Temporarily unavailable");
  const lines = outage && status.state === "new" ? [delay] : statusLines(settings, status, isAway);
  return {
    stage,
    statusLines: stage === "loading" ? [t("Loading…")] : lines,
    notice,
    isAvailable,
    hasLauncher: isAvailable || !!settings.showsClosed,
    canEnd: isInProgress,
    canChangeDetails: stage === "compose" && hasForm && status.state === "new" && !hasMessages,
  };
}
