import { useRef } from "react";
import { hasStatus, request, useLoad } from "../../../shared/api";

const paths = { queues: "/queues/{id}", agents: "/agents/{id}", wrapUpCodes: "/wrap-up-codes/{id}" };
type Kind = keyof typeof paths;

/** Loads the name of each ID once. The returned lookup gives the ID for anything deleted, hidden or not loaded. */
export function useNames(wanted: Partial<Record<Kind, readonly string[]>>) {
  const names = useRef(new Map<string, string>()).current;
  const load = async (kind: Kind, signal: AbortSignal) => {
    for (const id of wanted[kind] ?? []) {
      if (names.has(`${kind}/${id}`)) continue;
      try {
        const { data } = await request<{ name: string }>("GET", paths[kind], { path: { id }, signal });
        names.set(`${kind}/${id}`, data.name);
      } catch (error) {
        if (!hasStatus(error, 403, 404)) throw error;
        names.set(`${kind}/${id}`, id);
      }
    }
  };
  useLoad((signal) => Promise.all((Object.keys(paths) as Kind[]).map((kind) => load(kind, signal))), [wanted]);
  return (kind: Kind, id: string) => names.get(`${kind}/${id}`) ?? id;
}
