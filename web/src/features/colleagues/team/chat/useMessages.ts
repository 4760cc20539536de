import { useEffect, useMemo } from "react";
import { api, largestPage } from "../../../../shared/api";
import type { TeamMessage } from "../../../../shared/api/generated";
import { reloader, Store, useStore } from "../../../../shared/state";
import { useTeam } from "../state/context";

const pageSize = 50;

/** The messages on screen, oldest first. Any of them can be edited or deleted, so a reload reads them all. */
class LiveThread {
  readonly state = new Store<{ messages?: TeamMessage[]; error?: unknown }>({});
  /** The number of the oldest message to show. */
  private first: number | undefined;

  readonly reload = reloader(
    () => this.read(),
    (error) => this.state.set({ ...this.state.get(), error }),
  );

  constructor(readonly chat: string) {}

  loadOlder(): Promise<void> {
    this.first = Math.max(1, (this.state.get().messages?.[0]?.number ?? 1) - pageSize);
    return this.reload();
  }

  private async read(): Promise<void> {
    const first = this.first;
    const limit = Math.min(largestPage, (this.state.get().messages?.length ?? 0) + pageSize);
    const found: TeamMessage[] = [];
    let cursor: string | undefined;
    do {
      const page = await api.get("/team-chats/{id}/messages", { path: { id: this.chat }, query: { limit, cursor } });
      found.push(...page.items);
      cursor = page.nextCursor ?? undefined;
    } while (cursor && first && (found.at(-1)?.number ?? 0) > first);
    this.first ??= found.at(-1)?.number;
    this.state.set({ messages: found.filter(({ number }) => number >= (first ?? 0)).reverse() });
  }
}

export function useMessages(chat: string) {
  const { threads } = useTeam();
  const thread = useMemo(() => new LiveThread(chat), [chat]);
  useEffect(() => {
    threads.add(thread);
    thread.reload();
    return () => void threads.delete(thread);
  }, [threads, thread]);
  return { thread, ...useStore(thread.state) };
}
