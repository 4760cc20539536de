import { useEffect, useRef, useState } from "react";
import { api, events, useLoad } from "../api";
import type { ConversationLabel } from "../api/generated";
import { toastError } from "../ui";

/** Loads a conversation's labels and follows their changes. The user's own change shows before it is saved. */
export function useLabels(id: string) {
  const path = { id };
  const { data, error, loading, reload } = useLoad(
    (signal) => api.get("/conversations/{id}/labels", { path, signal }),
    [id],
  );
  useEffect(
    () =>
      events.subscribe((frame) => {
        const isOwn = (frame.type === "labels" || frame.type === "changed") && frame.conversation === id;
        if (isOwn || frame.type === "reset" || frame.type === "ready") reload();
      }),
    [id, reload],
  );
  const [expected, setExpected] = useState<ConversationLabel[]>();
  const [unsaved, setUnsaved] = useState(0);
  useEffect(() => {
    if (unsaved === 0 && !loading) setExpected(undefined);
  }, [unsaved, loading]);

  // The changes are sent one after the other, so that the last click decides.
  const sending = useRef<Promise<unknown>>(Promise.resolve());
  const labels = expected ?? data?.items;
  const toggle = (label: ConversationLabel) => {
    const others = (labels ?? []).filter((each) => each.id !== label.id);
    const isAdded = others.length === (labels ?? []).length;
    setExpected(isAdded ? [...others, label] : others);
    setUnsaved((count) => count + 1);
    const body = isAdded ? { add: [label.id] } : { remove: [label.id] };
    sending.current = sending.current
      .then(() => api.post("/conversations/{id}/labels", { path, body }))
      .catch(toastError)
      .finally(() => {
        reload();
        setUnsaved((count) => count - 1);
      });
  };
  return { labels, error, reload, toggle };
}
