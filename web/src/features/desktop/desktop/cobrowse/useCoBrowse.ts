import { useEffect, useState } from "react";
import { type Action, api, events, useAction, useLoad, useSession } from "../../../../shared/api";
import type { CoBrowseStatus } from "../../../../shared/api/generated";
import { toastError } from "../../../../shared/ui";
import { isFromWeb } from "../model/identity";
import type { Work } from "../model/work";

/** The server sends no hint when the customer leaves the site. */
const pollMs = 5000;

export interface CoBrowse {
  /** An ended session is given only if the agent has seen it open, until the notice is dismissed. */
  session?: CoBrowseStatus;
  allowControl: boolean;
  /** Given while a session can start. */
  start?: Action<[]>;
  end: Action<[]>;
  dismiss: () => void;
  reload: () => void;
}

export function useCoBrowse(work: Work): CoBrowse {
  const { id, segment } = work;
  const hasPage = isFromWeb(work.data) || ["voice", "callback"].includes(work.data.conversation?.mediaType ?? "");
  const isPossible = useSession().permissions.includes("cobrowse.use") && hasPage && segment?.role === "owner";
  const { data, loading, reload } = useLoad(
    async (signal) => (isPossible ? api.get("/conversations/{id}/cobrowse", { path: { id }, signal }) : undefined),
    [id, isPossible],
  );
  const [shownId, setShownId] = useState<string>();
  const session = data?.session ?? undefined;
  const isOpen = !!session && session.state !== "ended";
  if (isOpen && shownId !== session.id) setShownId(session.id);

  useEffect(() => {
    if (!isPossible) return;
    return events.subscribe((frame) => {
      const isOwn = frame.type === "cobrowse" && frame.conversation === id;
      // A hint is missed until the conversation is watched.
      if (isOwn || (isOpen && (frame.type === "watching" || frame.type === "reset"))) reload();
    });
  }, [id, isPossible, isOpen, reload]);
  useEffect(() => {
    if (!isOpen || loading) return;
    const timer = setTimeout(reload, pollMs);
    return () => clearTimeout(timer);
  }, [isOpen, loading, reload]);

  const start = useAction(() =>
    api
      .post("/conversations/{id}/cobrowse", { path: { id } })
      .then((created) => setShownId(created.id), toastError)
      .then(reload),
  );
  const end = useAction(() =>
    api.delete("/cobrowse-sessions/{id}", { path: { id: session?.id ?? "" } }).then(reload, toastError),
  );
  return {
    session: session?.id === shownId ? session : undefined,
    allowControl: !!data?.allowControl,
    start: data?.method && !isOpen ? start : undefined,
    end,
    dismiss: () => setShownId(undefined),
    reload,
  };
}
