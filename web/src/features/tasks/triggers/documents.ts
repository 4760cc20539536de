import { api, largestPage, readAllowed } from "../../../shared/api";
import type { DataAction, FlowSummary, Trigger, TriggerInput, Worktype } from "../../../shared/api/generated";
import type { DocumentKind } from "../../../shared/editing";
import { t } from "./texts";

export const triggers: DocumentKind = {
  id: "triggers",
  path: "/automation/triggers",
  title: t("triggers"),
  newTitle: t("newTrigger"),
  deleteDescription: t("deleteHint"),
  canManage: ({ permissions }) => permissions.includes("triggers.manage"),
};

export type Draft = Partial<Omit<TriggerInput, "id">> & { id?: string };

export const events = [
  "created",
  "changed",
  "statusChanged",
  "dueSoon",
  "due",
  "escalated",
  "breached",
  "expired",
  "completed",
  "cancelled",
] as const;
export const actions = ["url", "dataAction", "flow"] as const;

/** An action that has just been chosen is an empty text. */
export const actionOf = (draft: Draft) => actions.find((action) => typeof draft[action] === "string") ?? "url";

/** The documents that a trigger can name. */
export interface References {
  worktypes: Worktype[];
  dataActions: DataAction[];
  flows: FlowSummary[];
}

export async function readReferences(signal: AbortSignal): Promise<References> {
  const [worktypes, dataActions, flows] = await Promise.all([
    readAllowed("/worktypes", signal),
    readAllowed("/data-actions", signal),
    readAllowed("/flows", signal),
  ]);
  return { worktypes, dataActions, flows: flows.filter((flow) => flow.kind === "workItem" && flow.publishedVersion) };
}

export type Listed = Trigger & { worktypeNames: string; path: string };

/** Returns the triggers, followed by the completion calls of worktypes. */
export async function readTriggers(signal: AbortSignal): Promise<Listed[]> {
  const [stored, worktypes] = await Promise.all([
    api.get("/triggers", { query: { limit: largestPage }, signal }),
    readAllowed("/worktypes", signal),
  ]);
  const nameOf = (id: string) => worktypes.find((each) => each.id === id)?.name ?? id;
  const own = stored.items.map((trigger) => ({
    ...trigger,
    worktypeNames: trigger.worktypes?.map(nameOf).join(", ") || t("allWorktypes"),
    path: `${triggers.path}/${trigger.id}`,
  }));
  const completions = worktypes
    .filter(({ completion }) => completion?.webhook)
    .map(
      ({ id, name }): Listed => ({
        id: `worktype:${id}`,
        name: t("completionOf", { name }),
        events: ["completed"],
        worktypeNames: name,
        path: `/automation/worktypes/${id}`,
      }),
    );
  return [...own, ...completions];
}
