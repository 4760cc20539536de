import { useSession } from "../../../shared/api";
import type { Conversation, LiveAgent } from "../../../shared/api/generated";
import { formatDuration, formatPercent } from "../../../shared/text";
import { mediumOf, type Tone } from "../../../shared/ui";
import { t } from "./texts";

/** The routing statuses of agents on queue, then the presences of the others. */
export const statuses = [
  "notResponding",
  "interacting",
  "communicating",
  "idle",
  "available",
  "busy",
  "break",
  "meal",
  "meeting",
  "training",
  "away",
  "offline",
] as const;
export type Status = (typeof statuses)[number];

const tones: Partial<Record<Status, Tone>> = {
  notResponding: "danger",
  interacting: "accent",
  communicating: "accent",
  idle: "success",
  offline: "neutral",
};

export function statusOf({ routingStatus, presence }: Pick<LiveAgent, "routingStatus" | "presence">): Status {
  return statuses.find((each) => each === (routingStatus === "offQueue" ? presence : routingStatus)) ?? "away";
}

export const statusTone = (status: Status): Tone => tones[status] ?? "warning";

export const takesOffers = ({ routingStatus }: Pick<LiveAgent, "routingStatus">) =>
  !["offQueue", "notResponding"].includes(routingStatus);

export const byName = (a: { name: string }, b: { name: string }) => a.name.localeCompare(b.name);

export function nameIn(
  items: readonly { id: string; name: string }[] | undefined,
  id: string | null | undefined,
): string {
  return items?.find((item) => item.id === id)?.name ?? id ?? t("none");
}

export const seconds = (value?: number | null) => (typeof value === "number" ? formatDuration(value) : t("none"));

export const percent = (share?: number | null) =>
  typeof share === "number" ? formatPercent(Math.round(share * 100)) : t("none");

export const attributesOf = ({ attributes }: Conversation) => (attributes ?? {}) as Record<string, string | undefined>;

/** Returns the name or address that the customer gave, or a work item's name. */
export function customerOf(conversation: Conversation): string {
  if (conversation.mediaType === "workitem") return conversation.name || mediumOf("workitem").label;
  const [contact] = Object.values((conversation.customer ?? {}) as Record<string, string>);
  return attributesOf(conversation).visitorName || contact || conversation.callback?.number || t("unknownCustomer");
}

/** Returns whether the cluster lets the user intervene. Other viewers only read. */
export function useCanSupervise(): boolean {
  return useSession().clusterRoles.some((role) => role === "supervisor" || role === "admin");
}
