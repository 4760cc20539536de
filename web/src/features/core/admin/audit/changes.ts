import type { ListPage } from "../../../../shared/api";
import { api } from "../../../../shared/api";
import type { AuditedChange } from "../../../../shared/api/generated";
import { textFields } from "../../../../shared/text";
import type { Kind } from "../kinds/kind";
import { t } from "./texts";

export const sources = ["configuration", "applications", "cluster"] as const;
export type Source = (typeof sources)[number];

/** An entry of the cluster's audit or of the applications'. */
export interface Change extends Omit<AuditedChange, "kind"> {
  kind: string;
  time: string;
  who: string;
  node?: string;
  address?: string | null;
  request?: string | null;
}

/** Empty texts match everything. `from` and `to` are days in the user's time zone, both included. */
export type Filters = Record<"q" | "who" | "kind" | "id" | "from" | "to", string>;

const pageSize = 50;

const fixedKinds = {
  configuration: [
    "agent",
    "decisionTable",
    "eventType",
    "group",
    "queue",
    "members",
    "rulesSchema",
    "schedule",
    "serviceLine",
    "skill",
    "treatment",
    "organization",
    "utilization",
    "workbin",
    "worktype",
    "wrapUpCode",
  ],
  cluster: ["backup", "cluster", "erasureParticipant", "joinToken", "node", "operation", "redaction", "shard"],
  applications: [
    "users",
    "scim-groups",
    "client-secrets",
    "data-action-tests",
    "campaign-commands",
    "consent-reviews",
    "conversation-shares",
    "do-not-contact-entries",
  ],
} as const;

/** Turns `drainStarted` into `Drain started`. */
export function inWords(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1).replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/** Returns the names of a source's kinds, by ID. */
export function kindNames(source: Source, kinds: readonly Kind[]): Map<string, string> {
  const names = new Map<string, string>();
  for (const id of fixedKinds[source]) names.set(id, t(`kind.${id}`));
  const applicationKinds = kinds.filter(({ plane }) => plane === "apps");
  if (source === "applications") for (const { id, singular } of applicationKinds) names.set(id, inWords(singular));
  return names;
}

/** Ignores a date that is still being typed, such as one in the year 0020. */
function timeOn(day: string, time: string): string | undefined {
  const date = new Date(`${day}T${time}`);
  return date.getTime() >= 0 ? date.toISOString() : undefined;
}

export function periodOf({ from, to }: Filters): { from?: string; to?: string } {
  return { from: timeOn(from, "00:00"), to: timeOn(to, "24:00") };
}

/** A command, such as the start of a campaign, is stored like a new document. */
function actionOf({ kind, before, after }: Pick<Change, "kind" | "before" | "after">): string {
  if (kind === "campaign-commands") return textFields(after).get("command") ?? "";
  return !before ? "created" : after ? "updated" : "deleted";
}

export async function readChanges(
  source: Source,
  filters: Filters,
  cursor: string | undefined,
  signal: AbortSignal,
): Promise<ListPage<Change>> {
  const who = filters.who || undefined;
  const shared = {
    q: filters.q || undefined,
    id: filters.id || undefined,
    ...periodOf(filters),
    limit: pageSize,
    cursor,
  };
  if (source === "applications") {
    const query = { ...shared, user: who, kind: filters.kind || undefined };
    const page = await api.get("/configuration-changes", { query, signal });
    const items = page.items.map(({ user, ...change }) => ({
      ...change,
      who: user,
      action: actionOf(change),
    }));
    return { ...page, items };
  }
  const kind = [...fixedKinds[source]].find((each) => each === filters.kind);
  const page = await api.get("/audit", { query: { ...shared, changes: source, who, kind }, signal });
  return { ...page, items: page.items.flatMap(({ change, ...entry }) => (change ? [{ ...entry, ...change }] : [])) };
}
