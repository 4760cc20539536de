import { api, events, PushedDocument, type ServerEvent, serverNow } from "../../../../shared/api";
import type { Agent, AgentQueue, Offer } from "../../../../shared/api/generated";
import { reloader, Store } from "../../../../shared/state";
import type { Presence } from "../model/presence";

export interface AgentData {
  agent?: Agent;
  error?: unknown;
  offers: readonly Offer[];
  queues?: readonly AgentQueue[];
}

/** The cluster publishes no event when a timed wrap-up ends, so the agent is reloaded this long after a deadline. */
const afterDeadlineMs = 300;
const overduePauseMs = 1000;
/** A conversation's event can arrive before the agent's own shard has applied the change. */
const settleMs = 500;

/** Loads the signed-in agent with its offers and queues, and changes its presence. */
export class LiveAgent {
  readonly data = new Store<AgentData>({ offers: [] });
  /** The workbins that have work for the agent, while the server pushes them. */
  readonly workbins = new Store<Extract<ServerEvent, { type: "workbins" }>["items"]>(undefined);
  private readonly path: { id: string };
  /** Offers that have ended but may still be listed in a response that is on its way. */
  private endedOffers: string[] = [];
  private deadlineTimer: number | undefined;
  private isRunning = false;
  private settleTimer: number | undefined;
  private readonly source = new PushedDocument(
    events.pushes,
    "agent",
    () => this.request(),
    () => void this.load(),
  );

  constructor(id: string) {
    this.path = { id };
  }

  start(): void {
    this.isRunning = true;
  }

  stop(): void {
    this.isRunning = false;
    clearTimeout(this.deadlineTimer);
    clearTimeout(this.settleTimer);
  }

  readonly reload = (): Promise<void> => {
    this.source.invalidate();
    return this.load();
  };

  /** Reloads whatever the server does not push. */
  reloadUnlessPushed(): void {
    if (!this.source.isFollowed) this.reload();
    const isPushed = events.pushes.has("agent");
    if (!isPushed) this.workbins.set(undefined);
    if (!this.data.get().queues || !(isPushed || document.hidden)) this.reloadQueues();
  }

  /** Follows a change of one of the agent's conversations. */
  settle(): void {
    if (this.source.isFollowed) return;
    clearTimeout(this.settleTimer);
    this.settleTimer = window.setTimeout(this.reload, settleMs);
    this.reload();
  }

  showQueues(queues: readonly AgentQueue[]): void {
    this.update({ queues });
  }

  private async request(): Promise<{ agent: Agent; offers: Offer[] }> {
    const agent = await api.get("/agents/{id}", { path: this.path });
    const isRinging = agent.inHand.some(({ state }) => state === "alerting");
    return { agent, offers: isRinging ? (await api.get("/agents/{id}/offers", { path: this.path })).items : [] };
  }

  private readonly load: () => Promise<void> = reloader(
    async () => {
      if (!this.isRunning) return;
      const { agent, offers: listed } = await this.source.read();
      this.endedOffers = this.endedOffers.filter((id) => listed.some(({ offerId }) => offerId === id));
      const offers = listed.filter(({ offerId }) => !this.endedOffers.includes(offerId));
      this.update({ agent, offers, error: undefined });
      this.reloadAfterNextDeadline(agent);
    },
    (error) => this.update({ error }),
  );

  /** After a failure the last counts stay until the next poll. */
  private readonly reloadQueues = reloader(
    async () => {
      const { items } = await api.get("/agents/{id}/queues", { path: this.path });
      if (!events.pushes.has("agent") || !this.data.get().queues) this.update({ queues: items });
    },
    () => undefined,
  );

  async setPresence(presence: Presence, onQueue: boolean): Promise<void> {
    await api.put("/agents/{id}/presence", { path: this.path, body: { presence, onQueue } });
    await this.reload();
  }

  removeOffer(id: string): void {
    this.endedOffers.push(id);
    this.update({ offers: this.data.get().offers.filter(({ offerId }) => offerId !== id) });
  }

  private reloadAfterNextDeadline({ inHand }: Agent): void {
    clearTimeout(this.deadlineTimer);
    const deadlines = inHand.flatMap(({ until }) => (until ? [Date.parse(until)] : []));
    if (deadlines.length === 0) return;
    const remaining = Math.min(...deadlines) - serverNow();
    this.deadlineTimer = window.setTimeout(this.reload, remaining > 0 ? remaining + afterDeadlineMs : overduePauseMs);
  }

  private update(change: Partial<AgentData>): void {
    this.data.set({ ...this.data.get(), ...change });
  }
}
