import { ApiError, api, errorMessage, hasStatus } from "../../../../shared/api";
import type { WorkItem } from "../../../../shared/api/generated";
import { t } from "../texts";

/** A supervisor's actions, each with its name in the bulk route and the field that it asks for. */
export const actions = {
  assign: { action: "assign", field: "agent" },
  priority: { action: "change", field: "priority" },
  move: { action: "move", field: "workbin" },
  requeue: { action: "requeue", field: "queue" },
  dueDate: { action: "change", field: "dueDate" },
  status: { action: "change", field: "status" },
  pause: { action: "pause", field: undefined },
  resume: { action: "resume", field: undefined },
  complete: { action: "complete", field: undefined },
  cancel: { action: "cancel", field: undefined },
} as const;

export type ActionName = keyof typeof actions;

export interface Outcome {
  item: WorkItem;
  error?: unknown;
}

/** The most items in one request of the bulk route. */
const batchSize = 100;

/** Applies an action and returns each item's outcome. A failed request or `isStopped` leaves the rest unsent. */
export async function perform(
  name: ActionName,
  items: readonly WorkItem[],
  input: Record<string, unknown>,
  onProgress: (share: number) => void,
  isStopped: () => boolean,
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  const advance = () => {
    if (isStopped()) throw new ApiError(409, { detail: t("stopped") });
    onProgress(outcomes.length / items.length);
  };
  const singles = items.filter(({ worktype }) => name === "requeue" && !worktype);
  const ordered = [...singles, ...items.filter((item) => !singles.includes(item))];
  try {
    for (const item of singles) {
      outcomes.push(await moveUntyped(item, input));
      advance();
    }
    while (outcomes.length < items.length) {
      const batch = ordered.slice(outcomes.length, outcomes.length + batchSize);
      const body = { ids: batch.map(({ id }) => id), action: actions[name].action, input };
      const results = (await api.post("/workitems/bulk", { body })).items;
      for (const item of batch) {
        const { status = 500, detail, errors } = results.find(({ id }) => id === item.id) ?? {};
        outcomes.push({
          item,
          error: status < 300 ? undefined : new ApiError(status, { detail: detail ?? "", errors }),
        });
      }
      advance();
    }
  } catch (error) {
    if (outcomes.length === 0) throw error;
    outcomes.push(...ordered.slice(outcomes.length).map((item) => ({ item, error })));
  }
  return outcomes;
}

/** An item without a worktype changes its queue as a conversation does. */
async function moveUntyped(item: WorkItem, input: object): Promise<Outcome> {
  const path = { id: item.id };
  try {
    if (item.assignee) await api.post("/conversations/{id}/transfer", { path, body: { ...input, keepAge: true } });
    else await api.patch("/workitems/{id}", { path, body: input });
    return { item };
  } catch (error) {
    if (hasStatus(error, 403, 404, 409, 422)) return { item, error };
    throw error;
  }
}

export const reasonOf = (error: unknown) =>
  (error instanceof ApiError && error.reasons.join(" ")) || errorMessage(error);
