import { api, randomId, serverNow } from "../../../../shared/api";
import type { TeamFile } from "../../../../shared/api/generated";
import { SavedValues, Store } from "../../../../shared/state";
import { isRefusal, pauseBeforeRetry } from "./refusal";

export interface Outgoing {
  clientId: string;
  chat: string;
  text: string;
  files: TeamFile[];
  conversation?: string;
  time: number;
  isDelayed?: boolean;
  /** The reason why the server will not take it. */
  refusal?: string;
}

/** Stores each message in the browser and repeats it, in order, until the server has it. Its `clientId` prevents a double. */
export class Outbox {
  readonly entries: Store<readonly Outgoing[]>;
  private readonly saved: SavedValues<Outgoing>;
  private isRunning = false;
  private isSending = false;

  /** @param show Loads the stored message, before the entry disappears. */
  constructor(
    me: string,
    private readonly show: () => Promise<unknown>,
  ) {
    this.saved = new SavedValues(me, "teamOutbox");
    this.entries = new Store<readonly Outgoing[]>([...this.saved.readAll().values()].sort((a, b) => a.time - b.time));
  }

  start(): void {
    this.isRunning = true;
    this.sendAll();
  }

  stop(): void {
    this.isRunning = false;
  }

  add(content: Pick<Outgoing, "chat" | "text" | "files" | "conversation">): void {
    const time = Math.max(serverNow(), (this.entries.get().at(-1)?.time ?? 0) + 1);
    const entry = { ...content, clientId: randomId(), time };
    this.saved.write(entry.clientId, entry);
    this.entries.set([...this.entries.get(), entry]);
    this.sendAll();
  }

  remove(clientId: string): void {
    this.saved.delete(clientId);
    this.entries.set(this.entries.get().filter((entry) => entry.clientId !== clientId));
  }

  private async sendAll(): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    const next = () => this.entries.get().find(({ refusal }) => !refusal);
    for (let entry = next(); entry && this.isRunning; entry = next()) await this.attempt(entry);
    this.isSending = false;
  }

  private async attempt(entry: Outgoing): Promise<void> {
    const { clientId, chat, text, files, conversation } = entry;
    try {
      const body = { clientId, text, conversation, files: files.map(({ id }) => id) };
      await api.post("/team-chats/{id}/messages", { path: { id: chat }, body });
      await this.show();
      this.remove(clientId);
    } catch (error) {
      const refusal = isRefusal(error) ? (error.reasons[0] ?? error.message) : undefined;
      const changed = { ...entry, isDelayed: true, refusal };
      this.saved.write(clientId, changed);
      this.entries.set(this.entries.get().map((each) => (each.clientId === clientId ? changed : each)));
      if (!refusal) await pauseBeforeRetry();
    }
  }
}
