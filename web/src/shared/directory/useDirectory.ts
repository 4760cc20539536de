import { api, type Loaded, usePolled, useSession } from "../api";
import type { DirectoryEntry, DirectoryTab } from "../api/generated";
import { useDebounced } from "../state";
import type { Colleague } from "./presence";

const refreshMs = 4000;
/** The IDs of one request must fit into its query. */
const usersPerRequest = 50;

export interface DirectorySearch {
  q: string;
  /** Only the users of this other phone system. */
  system?: string;
  kind?: DirectoryEntry["kind"];
  limit?: number;
  offset?: number;
}

export interface DirectoryResult {
  colleagues: Colleague[];
  total: number;
  systems: DirectoryTab[];
}

export const useHasDirectory = () => useSession().permissions.includes("directory.read");

/**
 * Searches the directory, and renews the presence while the page is visible. Until a new search has its result, the
 * previous result is narrowed to it and `isCurrent` is false, so that Enter never picks a stale row.
 */
export function useDirectory(
  search: DirectorySearch,
  isWanted = true,
): Loaded<DirectoryResult> & { isCurrent: boolean } {
  const isOn = useHasDirectory() && isWanted;
  const wanted = { ...search, q: search.q.trim() };
  const query = { ...wanted, q: useDebounced(wanted.q, 150) };
  const result = usePolled(
    async (signal) => {
      const page = isOn ? await api.get("/directory", { query, signal }) : { items: [], total: 0, systems: [] };
      const { items, total, systems } = page;
      const colleagues = items.map((entry) => ({
        ...entry,
        systemName: systems.find(({ id }) => id === entry.system)?.name,
      }));
      return { key: JSON.stringify(query), colleagues, total, systems };
    },
    [query, isOn],
    isOn ? refreshMs : Infinity,
    { keepPrevious: true },
  );
  const { data } = result;
  const isCurrent = data?.key === JSON.stringify(wanted);
  if (!data || isCurrent) return { ...result, isCurrent };
  const colleagues = data.colleagues.filter((colleague) => matches(colleague, wanted));
  return { ...result, isCurrent, data: { ...data, colleagues } };
}

function matches(entry: DirectoryEntry, { q, system }: DirectorySearch): boolean {
  const text = [entry.name, entry.department, entry.title, entry.number, ...entry.skills].join("\n").toLowerCase();
  const words = q.toLowerCase().split(" ");
  return (!system || entry.system === system) && words.every((word) => text.includes(word));
}

/** Returns the entries of these users by ID. A user who is not listed for the reader is absent. */
export async function readUsers(ids: readonly string[], signal?: AbortSignal): Promise<Map<string, Colleague>> {
  const unique = [...new Set(ids)];
  const found = new Map<string, Colleague>();
  for (let start = 0; start < unique.length; start += usersPerRequest) {
    const query = { users: unique.slice(start, start + usersPerRequest).join(), limit: usersPerRequest };
    for (const entry of (await api.get("/directory", { query, signal })).items) found.set(entry.id, entry);
  }
  return found;
}

/** Like `readUsers`, and renews their presence while the page is visible, and at once when `revision` changes. */
export function useUsers(ids: readonly string[], revision?: unknown): ReadonlyMap<string, Colleague> {
  const wanted = useHasDirectory() ? [...new Set(ids)].sort() : [];
  const { data } = usePolled((signal) => readUsers(wanted, signal), [wanted, revision], refreshMs, {
    keepPrevious: true,
  });
  return data ?? new Map();
}
