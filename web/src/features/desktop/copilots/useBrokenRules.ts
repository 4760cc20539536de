import { api, useLoad } from "../../../shared/api";
import type { CopilotRule } from "../../../shared/api/generated";
import type { Draft } from "./documents";

export interface BrokenRule {
  rule?: CopilotRule;
  detail: string;
}

/** Returns the rules of a saved copilot that cannot fire. */
export function useBrokenRules(saved: Draft): BrokenRule[] {
  const { id, suggestionRules: rules } = saved;
  const loaded = useLoad(
    async (signal) =>
      id && rules?.length ? (await api.get("/copilots/{id}/broken-rules", { path: { id }, signal })).items : [],
    [saved],
  );
  return (loaded.data ?? []).map(({ rule, detail }) => ({ rule: rules?.[rule], detail }));
}
