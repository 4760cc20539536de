import { api, type Loaded, readPages, useLoad } from "../../../shared/api";
import type { Queue } from "../../../shared/api/generated";

export interface Named {
  id: string;
  name: string;
}

/** The things that a change can name, sorted by name. */
export interface Directory {
  queue: Queue[];
  agent: Named[];
  skill: Named[];
  group: Named[];
}

const sorted = <Item extends Named>({ items }: { items: Item[] }) => items.sort((a, b) => a.name.localeCompare(b.name));

export function useDirectory(): Loaded<Directory> {
  return useLoad(async (signal) => {
    const page = (cursor?: string) => ({ query: { cursor, limit: 500 }, signal });
    const [queue, agent, skill, group] = await Promise.all([
      readPages((cursor) => api.get("/queues", page(cursor))).then(sorted),
      readPages((cursor) => api.get("/agents", page(cursor))).then(sorted),
      readPages((cursor) => api.get("/skills", page(cursor))).then(sorted),
      readPages((cursor) => api.get("/groups", page(cursor))).then(sorted),
    ]);
    return { queue, agent, skill, group };
  }, []);
}

export function nameOf(items: readonly Named[] | undefined, id?: string | null): string {
  return items?.find((item) => item.id === id)?.name ?? id ?? "";
}
