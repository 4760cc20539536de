import { useRef, useState } from "react";
import { ApiError, api, useLoad } from "../../../shared/api";
import type { AgentScript, ScriptProblem, ScriptState, ScriptStep } from "../../../shared/api/generated";
import { ScriptSession } from "../../../shared/conversation";
import { useDebounced, useLatest } from "../../../shared/state";

export interface Example {
  attributes: Record<string, string>;
  failsActions: boolean;
}

/** Runs the unsaved script on the server after each change. The preview and the editor show the same page. */
export function usePreview(
  script: AgentScript,
  page: string | undefined,
  example: Example,
  onTurn: (page: string) => void,
) {
  const state = useRef<ScriptState>({ script: script.id, trail: [], fields: {}, calls: [] });
  const [found, setFound] = useState<ScriptProblem[]>([]);
  const send = useLatest(async (step?: ScriptStep) => {
    const first = script.pages[0]?.id;
    if (!step && page && page !== (state.current.trail.at(-1) ?? first))
      state.current.trail = page === first ? [] : [page];
    const preview = await api.post("/agent-script-preview", {
      body: { ...script, ...example, state: state.current, step },
    });
    state.current = preview.state;
    setFound(preview.problems.flatMap((problem) => problemsOf(new ApiError(422, { errors: [problem] }))));
    if (step && preview.view.page !== step.page) onTurn(preview.view.page);
    return preview.view;
  });
  const [session] = useState(() => new ScriptSession(send));
  const { error, reload } = useLoad(() => session.load(send), [useDebounced(script), useDebounced(example), page]);
  const refused = problemsOf(error);
  return { session, problems: refused.length > 0 ? refused : found, error, reload };
}

function problemsOf(error: unknown): ScriptProblem[] {
  return Object.entries(error instanceof ApiError ? error.fieldErrors : {}).map(([pointer, detail]) => ({
    pointer,
    detail,
  }));
}
