import { api, hasStatus, readAllowed } from "../../../../shared/api";
import type { Macro, MacroAction } from "../../../../shared/api/generated";
import type { ConversationData } from "../model/conversationData";
import { placeholderValues } from "../model/placeholders";
import type { MacroContext } from "./steps";

const targetLimit = 500;
const namesOf = (items: readonly { id: string; name: string }[] = []) =>
  new Map(items.map(({ id, name }) => [id, name]));

/** Reads only the documents that the macro's actions refer to. */
export async function readContext(
  { actions }: Macro,
  data: ConversationData,
  agentName: string,
  signal: AbortSignal,
): Promise<MacroContext> {
  const uses = (...fields: (keyof MacroAction)[]) => actions.some((action) => fields.some((field) => action[field]));
  const request = { path: { id: data.id }, signal };
  const [responses, labels, targets, codes] = await Promise.all([
    Promise.all(actions.flatMap(({ response }) => (response ? readResponse(response, signal) : []))),
    uses("labels") ? readAllowed("/labels", signal) : [],
    uses("queue", "agent")
      ? api.get("/conversations/{id}/transfer-targets", { ...request, query: { limit: targetLimit } })
      : undefined,
    uses("wrapUpCode") ? api.get("/conversations/{id}/wrap-up-codes", request) : undefined,
  ]);
  return {
    values: placeholderValues(data, agentName),
    responses: new Map(responses),
    labels: namesOf(labels),
    targets,
    codes: namesOf(codes?.items),
  };
}

/** A response that was deleted has no text, so that the agent has to write one. */
async function readResponse(id: string, signal: AbortSignal): Promise<[string, string]> {
  try {
    return [id, (await api.get("/standard-responses/{id}", { path: { id }, signal })).text];
  } catch (error) {
    if (hasStatus(error, 403, 404)) return [id, ""];
    throw error;
  }
}
