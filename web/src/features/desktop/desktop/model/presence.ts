import type { Agent } from "../../../../shared/api/generated";
import type { Tone } from "../../../../shared/ui";
import { t } from "../texts";

export const presences = ["available", "busy", "away", "break", "meal", "meeting", "training", "offline"] as const;
export type Presence = (typeof presences)[number];

type Status = Pick<Agent, "presence" | "onQueue" | "routingStatus">;

export function presenceOf({ presence }: Pick<Status, "presence">): Presence {
  return presences.find((each) => each === presence) ?? "offline";
}

export function presenceTone(presence: Presence): Tone {
  if (presence === "available") return "success";
  if (presence === "offline") return "neutral";
  return presence === "busy" || presence === "meeting" ? "danger" : "warning";
}

/** Summarises presence and routing status in a word or two. */
export function describeStatus(status: Status): { label: string; tone: Tone } {
  if (status.routingStatus === "notResponding") return { label: t("notResponding"), tone: "danger" };
  if (status.onQueue) return { label: t("onQueue"), tone: "success" };
  const presence = presenceOf(status);
  if (presence === "available") return { label: t("offQueue"), tone: "neutral" };
  return { label: t(`presence.${presence}`), tone: presenceTone(presence) };
}

export function takesOffers({ onQueue, routingStatus }: Status): boolean {
  return onQueue && routingStatus !== "notResponding";
}
