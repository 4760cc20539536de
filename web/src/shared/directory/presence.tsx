import groupIcon from "icons/people-fill.svg";
import type { DirectoryEntry } from "../api/generated";
import { Avatar, Badge, type Tone } from "../ui";
import { t } from "./texts";

export type Presence = NonNullable<DirectoryEntry["presence"]>;

/** An entry with the name of the other phone system that it belongs to. */
export type Colleague = DirectoryEntry & { systemName?: string };

const tones: Record<Presence, Tone> = {
  available: "success",
  onCall: "danger",
  inMeeting: "danger",
  busy: "danger",
  doNotDisturb: "danger",
  away: "warning",
  offline: "neutral",
  unknown: "neutral",
};

export const presences = Object.keys(tones) as Presence[];

/** Returns a presence in words, such as "Available on Microsoft Teams", with its colour. */
export function describePresence(presence: Presence, system?: string): { label: string; tone: Tone } {
  const label = t(`presence.${presence}`);
  const namesSystem = system !== undefined && presence !== "unknown";
  return { label: namesSystem ? t("presenceOn", { presence: label, system }) : label, tone: tones[presence] };
}

interface PresenceAvatarProps {
  colleague: Pick<Colleague, "name" | "presence"> & Partial<Pick<Colleague, "kind">>;
  size?: "small" | "medium" | "large";
}

/** Initials with a presence dot. It is decorative: put a `PresenceBadge` or the words beside it. */
export function PresenceAvatar({ colleague: { kind, name, presence }, size }: PresenceAvatarProps) {
  if (kind === "group") return <Avatar icon={groupIcon} size={size} />;
  return <Avatar name={name} size={size} status={presence ? tones[presence] : undefined} />;
}

export function PresenceBadge({ colleague: { kind, presence, systemName } }: { colleague: Colleague }) {
  if (kind === "group") return <Badge>{t("ringGroup")}</Badge>;
  const { label, tone } = describePresence(presence ?? "unknown", systemName);
  return <Badge tone={tone}>{label}</Badge>;
}

/** Returns a colleague's title and department. */
export function describeRole({ title, department }: Colleague): string {
  return [title, department].filter(Boolean).join(" · ");
}
