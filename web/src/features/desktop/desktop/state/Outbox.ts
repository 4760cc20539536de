import { ApiError, api, errorMessage, isDegraded, randomId, serverNow } from "../../../../shared/api";
import { storedFileId } from "../../../../shared/conversation";
import { SavedValues, Store } from "../../../../shared/state";
import {
  baselineOf,
  isEchoed,
  isTemporary,
  laneOf,
  needsDatabase,
  type Outgoing,
  readyToSend,
  retryWindowMs,
  type TextKind,
} from "../model/outgoing";
import type { LiveConversation } from "./LiveConversation";

const pauseMs = 2000;
/** How long ending, transferring or closing waits for entries that are still being sent. */
const settleWaitMs = 15_000;

/** Sends replies and notes one at a time and in order, and stores each in the browser until the server has it. */
export class Outbox {
  readonly entries: Store<readonly Outgoing[]>;
  private readonly saved: SavedValues<Outgoing>;
  private readonly busyLanes = new Set<string>();
  private isRunning = false;

  constructor(
    private readonly me: string,
    private readonly find: (conversation: string) => LiveConversation | undefined,
  ) {
    this.saved = new SavedValues(me, "outbox");
    const entries = [...this.saved.readAll({ keepExpired: true }).values()].sort((a, b) => a.createdAt - b.createdAt);
    this.entries = new Store<readonly Outgoing[]>(entries);
  }

  start(): void {
    this.isRunning = true;
    this.sendNext();
  }

  stop(): void {
    this.isRunning = false;
  }

  add(content: Pick<Outgoing, "conversation" | "kind" | "text" | "attachments" | "options">, key = randomId()): void {
    if (this.entries.get().some((entry) => entry.key === key)) return;
    const createdAt = Math.max(serverNow(), (this.entries.get().at(-1)?.createdAt ?? 0) + 1);
    const retryUntil = Date.now() + retryWindowMs;
    const entry: Outgoing = { ...content, key, createdAt, retryUntil, state: "sending" };
    this.saved.write(entry.key, entry);
    this.entries.set([...this.entries.get(), entry]);
    this.sendNext();
  }

  /** Resumes a stalled entry, under its first key, and those that waited behind it. */
  retry(stalled: Outgoing): void {
    for (const entry of this.entries.get()) {
      if (laneOf(entry) !== laneOf(stalled) || entry.state === "refused") continue;
      this.change(entry.key, { state: "sending", retryUntil: Date.now() + retryWindowMs });
    }
    this.sendNext();
  }

  remove(key: string): void {
    this.saved.delete(key);
    this.entries.set(this.entries.get().filter((entry) => entry.key !== key));
    this.sendNext();
  }

  of(conversation: string): Outgoing[] {
    return this.entries.get().filter((entry) => entry.conversation === conversation);
  }

  /** Returns the entries that have not changed for a week. */
  expired(): Outgoing[] {
    return this.entries.get().filter(({ key }) => this.saved.hasExpired(key));
  }

  /** Keeps a conversation's expired entries for another week, or removes them. */
  resolveExpired(conversation: string, isKept: boolean): void {
    for (const entry of this.expired().filter((each) => each.conversation === conversation)) {
      if (isKept) this.saved.write(entry.key, entry);
      else this.remove(entry.key);
    }
  }

  /** Removes stalled entries that the thread shows to have arrived after all. */
  removeEchoed(): void {
    for (const entry of this.entries.get()) {
      if (entry.state === "stalled" && isEchoed(entry, this.find(entry.conversation)?.data, this.me)) {
        this.remove(entry.key);
      }
    }
  }

  /**
   * Resolves to true once the server has stored or refused the conversation's entries of a kind, or to false after a
   * wait.
   */
  settled(conversation: string, kind: TextKind): Promise<boolean> {
    const isSettled = () => this.of(conversation).every((entry) => entry.kind !== kind || entry.state === "refused");
    return this.entries.until(isSettled, settleWaitMs);
  }

  refusedReplies(conversation: string): Outgoing[] {
    return this.of(conversation).filter(({ kind, state }) => kind === "reply" && state === "refused");
  }

  private sendNext(): void {
    if (!this.isRunning) return;
    for (const entry of readyToSend(this.entries.get())) {
      const lane = laneOf(entry);
      if (this.busyLanes.has(lane)) continue;
      this.busyLanes.add(lane);
      this.attempt(entry).finally(() => {
        this.busyLanes.delete(lane);
        this.removeEchoed();
        this.sendNext();
      });
    }
  }

  private async attempt(entry: Outgoing): Promise<void> {
    if (Date.now() > entry.retryUntil) return this.change(entry.key, { state: "stalled" });
    if (entry.baseline === undefined) {
      this.change(entry.key, { baseline: baselineOf(this.find(entry.conversation)?.data) });
    }
    try {
      await this.post(entry);
      this.remove(entry.key);
    } catch (error) {
      const canRepeat = error instanceof ApiError && isTemporary(error.status);
      this.change(entry.key, { state: canRepeat ? "sending" : "refused", reason: errorMessage(error) });
      if (needsDatabase(entry) && isDegraded.get()) this.extendLane(entry);
      if (canRepeat) await new Promise((resolve) => setTimeout(resolve, pauseMs));
      else if (entry.options) this.find(entry.conversation)?.reloadChannel();
    }
  }

  /** Keeps entries from stalling while they wait for the database. */
  private extendLane(waiting: Outgoing): void {
    for (const entry of this.entries.get()) {
      if (laneOf(entry) === laneOf(waiting)) this.change(entry.key, { retryUntil: Date.now() + retryWindowMs });
    }
  }

  private async post({ conversation, key, kind, text, attachments, options }: Outgoing): Promise<void> {
    const request = { path: { id: conversation }, idempotencyKey: key };
    if (options) {
      const files = attachments.map(({ url }) => storedFileId(url) ?? url);
      await api.post("/conversations/{id}/replies", { ...request, body: { clientId: key, text, files, options } });
      await this.find(conversation)?.reloadMessages();
    } else if (kind === "reply") {
      const body = { text, attachments: [...attachments] };
      const message = await api.post("/conversations/{id}/messages", { ...request, body });
      this.find(conversation)?.addMessage(message);
    } else {
      const note = await api.post("/conversations/{id}/notes", { ...request, body: { kind, text, clientId: key } });
      this.find(conversation)?.addNote(note);
    }
  }

  private change(key: string, fields: Partial<Outgoing>): void {
    const entries = this.entries.get().map((entry) => (entry.key === key ? { ...entry, ...fields } : entry));
    const changed = entries.find((entry) => entry.key === key);
    if (changed) this.saved.write(key, changed);
    this.entries.set(entries);
  }
}
