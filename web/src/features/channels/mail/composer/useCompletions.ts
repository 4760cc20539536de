import { api, useLoad } from "../../../../shared/api";
import type { ChannelProps } from "../../../../shared/channels";
import { useDebounced } from "../../../../shared/state";
import { containsTyped } from "../../../../shared/text";

export interface Completion {
  address: string;
  name?: string | null;
}

const minLength = 2;
const maxLength = 200;
const maxCompletions = 8;

/** Returns matches among the thread's parties, the division's earlier recipients, and its customers, in this order. */
export function useCompletions({ conversation: id, channel }: ChannelProps, query: string): Completion[] {
  const isUsable = (text: string) => text.length >= minLength && text.length <= maxLength;
  const q = useDebounced(query, 150);
  const { data = [] } = useLoad(
    async (signal): Promise<Completion[]> => {
      if (!isUsable(q)) return [];
      // An agent who may not search customers still gets the other addresses.
      const [written, customers] = await Promise.allSettled([
        api.get("/conversations/{id}/mail-recipients", { path: { id }, query: { q }, signal }),
        api.get("/conversations/{id}/customer-search", { path: { id }, query: { q, limit: maxCompletions }, signal }),
      ]);
      const found = customers.status === "fulfilled" ? customers.value.items : [];
      return [
        ...(written.status === "fulfilled" ? written.value.items : []),
        ...found.flatMap(({ name, emails }) => emails.map((address) => ({ address, name }))),
      ];
    },
    [id, q],
    { keepPrevious: true },
  );
  if (!isUsable(query)) return [];
  const parties = channel.received.flatMap(({ details: { from, fromName, replyTo, to, cc } }) => [
    { address: from ?? "", name: fromName },
    ...[replyTo, to, cc].flatMap((list) => list?.split("\n").map((address) => ({ address })) ?? []),
  ]);
  const matches = new Map<string, Completion>();
  for (const each of [...parties, ...data] as Completion[]) {
    const isMatch = containsTyped(`${each.address} ${each.name ?? ""}`, query);
    const isOther = each.address !== "" && each.address !== channel.account.address;
    if (isMatch && isOther && !matches.has(each.address)) matches.set(each.address, each);
  }
  return [...matches.values()].slice(0, maxCompletions);
}
