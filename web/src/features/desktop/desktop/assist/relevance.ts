import type { Suggestion } from "../../../../shared/api/generated";
import type { Work } from "../model/work";

/** Whether an opening response is out of date, because the agent has already written or spoken. */
export function isLateOpening({ kind, cause }: Suggestion, { segment, data }: Work): boolean {
  if (kind !== "response" || (cause !== "start" && cause !== "transfer") || !segment) return false;
  const joinedAt = Date.parse(segment.connectedAt ?? "");
  const messages = [...(data.transcript?.messages ?? []), ...(data.spoken ?? [])];
  return messages.some(({ from, time }) => from === "agent" && Date.parse(time) >= joinedAt);
}

/** Whether a suggestion no longer deserves the place above the composer. */
export function isObsolete(suggestion: Suggestion, work: Work): boolean {
  const { kind, cause, document } = suggestion;
  const { guidance, transcript } = work.data;
  if (kind === "script") return guidance?.script?.script === document;
  if (cause === "search" || cause === "end") return false;
  const last = transcript?.messages.filter(({ from }) => from !== "system").at(-1);
  return isLateOpening(suggestion, work) || (!!work.segment && last?.agent === work.segment.agent);
}
