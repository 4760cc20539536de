import { type ListPage, largestPage, readPages, request } from "../../../shared/api";
import type { Snapshot, StoredDocument } from "./documents";
import type { Kind } from "./kinds/kind";

/** With the largest page, this reads 50,000 documents of a kind. */
const maxPages = 100;

/** Reads a kind's documents, or only the one with `id`, with exactly the fields that can be written. */
export async function readDocuments(kind: Kind, signal?: AbortSignal, id?: string): Promise<StoredDocument[]> {
  const path = kind.plane === "cluster" ? "/configuration/documents" : "/app-configuration/documents";
  const { items } = await readPages(async (cursor) => {
    const query = { kind: kind.id, id, limit: largestPage, cursor };
    return (await request<ListPage<StoredDocument>>("GET", path, { query, signal })).data;
  }, maxPages);
  return items;
}

export async function readSnapshot(kinds: Kind[], wanted: readonly string[], signal?: AbortSignal): Promise<Snapshot> {
  const read = async (kind: Kind) =>
    [kind.id, new Map((await readDocuments(kind, signal)).map((document) => [document.id, document]))] as const;
  const snapshot: Snapshot = Object.fromEntries(
    await Promise.all(kinds.filter(({ id }) => wanted.includes(id)).map(read)),
  );
  // The export leaves empty member lists out.
  for (const id of snapshot.queues?.keys() ?? []) {
    if (snapshot.members?.has(id) === false) snapshot.members.set(id, { id, items: [] });
  }
  return snapshot;
}
