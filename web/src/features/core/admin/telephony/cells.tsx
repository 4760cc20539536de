import { api } from "../../../../shared/api";
import type { TelephonyPeer } from "../../../../shared/api/generated";
import { type Listed, readLists } from "../../../../shared/editing";
import { Badge, type Column } from "../../../../shared/ui";
import { nameIn, type Snapshot, type StoredDocument } from "../documents";
import { PeerState } from "./PeerState";
import { t } from "./texts";

export const byId = (items: readonly { id: string }[]) => new Map(items.map((item) => [item.id, { ...item }]));

/** Returns a loader of the names of these kinds' documents. */
export const namesOf =
  (...kinds: string[]) =>
  async (signal: AbortSignal): Promise<Snapshot> => {
    const lists = await readLists<Record<string, Listed[] | undefined>>(kinds, signal);
    return Object.fromEntries(kinds.map((kind) => [kind, byId(lists[kind] ?? [])]));
  };

/** Returns the names for a field that holds one ID, several, or none. */
export const namesIn = (snapshot: Snapshot, kind: string, ids: unknown) =>
  [ids ?? []].flat().map((id) => nameIn(snapshot, kind, String(id)));

/** The lists also work while the health cannot be read. */
export async function readPeers(list: "trunks" | "phones", signal: AbortSignal): Promise<Snapshot> {
  const health = await api.get("/telephony/health", { signal }).catch(() => undefined);
  return { peers: byId(health?.[list] ?? []) };
}

export const stateColumn = ({ peers }: Snapshot): Column<StoredDocument> => ({
  header: t("state"),
  cell: ({ id, enabled }) => {
    if (enabled === false) return <Badge>{t("state.disabled")}</Badge>;
    const peer = peers?.get(id) as TelephonyPeer | undefined;
    return peer ? <PeerState peer={peer} /> : "–";
  },
});

export const transportLabels = { tls: "TLS", tcp: "TCP", udp: "UDP" };

export const transportColumn: Column<StoredDocument> = {
  header: t("transport"),
  secondary: true,
  cell: (document) => {
    const transport = String(document.transport).toUpperCase();
    return document.srtp ? t("withSrtp", { transport }) : transport;
  },
};
