import { api, type CloudEvent, connectionState, events, type ServerEvent } from "../../../../shared/api";
import type { Message, Offer } from "../../../../shared/api/generated";
import { SavedValues, Store } from "../../../../shared/state";
import { SummaryEdits } from "../assist/SummaryEdits";
import type { ConversationData } from "../model/conversationData";
import { lastWritten, noteSummary } from "../model/preview";
import { describeWork, type Slot, type Work } from "../model/work";
import { Alerts } from "./Alerts";
import { Drafts } from "./Drafts";
import { LiveAgent } from "./LiveAgent";
import { LiveConversation } from "./LiveConversation";
import { Openings } from "./Openings";
import { Outbox } from "./Outbox";
import { readOverviews } from "./overviews";
import { itemChangeByOther, type Signal } from "./signal";
import { changedConversations, findObsolete } from "./tracking";
import { UnsentInput } from "./UnsentInput";

/** A failed load needs another attempt, and release 5f47f1c pushes no state. */
const pollMs = 10_000;
/** A new conversation is loaded once it is watched, or after this time. */
const watchLimitMs = 1000;
/** The same while the page makes its first connection. */
const firstWatchLimitMs = 3000;

/** The desktop's state for one signed-in agent. It follows the event stream and decides what is loaded and watched. */
export class Desktop {
  readonly agent: LiveAgent;
  readonly alerts: Alerts;
  readonly drafts: Drafts;
  readonly outbox: Outbox;
  readonly unsent: UnsentInput;
  readonly openings: Openings;
  /** The conversation that stays open until the agent agrees to discard its unsent input. */
  readonly closing = new Store<string | undefined>(undefined);
  readonly summaryEdits: SummaryEdits;
  /** The conversations in My work, the oldest first. Finished ones stay until the agent closes them. */
  readonly work = new Store<readonly Work[]>([]);
  /** All loaded conversations: those in My work, those on offer, and the one on screen. */
  readonly conversations = new Store<ReadonlyMap<string, ConversationData>>(new Map());
  onSignal: (signal: Signal) => void = () => undefined;
  /** Set where a CRM embeds the desktop and shows records itself. */
  showRecord: ((data: ConversationData) => void) | undefined;

  private readonly live = new Map<string, LiveConversation>();
  private readonly savedOpen: SavedValues<number>;
  private open: string[];
  private viewed: string | undefined;
  private watched: readonly string[] = [];
  private slots: readonly Slot[] | undefined;
  /** Conversations whose offer this tab is accepting, so that they are not announced as assigned. */
  private readonly accepting = new Set<string>();
  /** Segments that the agent has closed, while their slots are still listed. */
  private closedSegments: string[] = [];
  /** Whether this tab is starting a conversation, whose slot can arrive before its id. */
  private isStarting = false;
  /** Whether the page's first connection is being made, before whose `ready` no conversation can have missed an event. */
  private isFirstConnection = connectionState.get() === "connecting";

  constructor(readonly me: string) {
    this.agent = new LiveAgent(me);
    this.alerts = new Alerts(me);
    this.drafts = new Drafts(me, (id) => this.live.get(id)?.data.channel);
    this.outbox = new Outbox(me, (id) => this.live.get(id));
    this.unsent = new UnsentInput(me, this.drafts, this.outbox);
    this.openings = new Openings(me, this.drafts);
    this.summaryEdits = new SummaryEdits(me, (id, summary) => this.live.get(id)?.assist.showSaved(summary));
    this.savedOpen = new SavedValues(me, "open");
    this.open = [...this.savedOpen.readAll()].sort((a, b) => a[1] - b[1]).map(([id]) => id);
  }

  /** Starts loading and returns the function that stops it. */
  start(): () => void {
    const subscriptions = [
      connectionState.subscribe(() => {
        if (connectionState.get() !== "live") this.isFirstConnection = false;
      }),
      events.subscribe((frame) => this.receive(frame)),
      this.agent.data.subscribe(() => this.followAgent()),
      this.drafts.start(),
    ];
    const poll = setInterval(() => this.poll(), pollMs);
    this.agent.start();
    this.unsent.discardExpired();
    this.outbox.start();
    this.reloadAll();
    this.track();
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      clearInterval(poll);
      this.agent.stop();
      this.outbox.stop();
      events.watch([]);
    };
  }

  conversation(id: string): LiveConversation | undefined {
    return this.live.get(id);
  }

  /** Returns the present state of a loaded conversation. */
  find(id: string): Work | undefined {
    const data = this.live.get(id)?.data;
    return data && this.describe(data);
  }

  describe(data: ConversationData): Work {
    return describeWork(data, this.slots ?? [], this.me);
  }

  /** Loads the conversation that the URL names, even if it is not in My work. */
  view(id: string | undefined): void {
    this.viewed = id;
    this.live.get(id ?? "")?.bringForward();
    this.track();
  }

  /** Accepts an offer and returns its conversation's id. */
  async accept({ offerId, conversation }: Offer): Promise<string> {
    await this.begin(conversation, api.post("/offers/{id}/accept", { path: { id: offerId } }), offerId);
    return conversation;
  }

  take(id: string): Promise<void> {
    return this.begin(id, api.post("/workitems/{id}/take", { path: { id }, body: {} }));
  }

  /** Adds a conversation that the agent starts to My work, and returns its id. A direct call has none. */
  async openStarted<T extends { conversation?: string | null }>(request: Promise<T>): Promise<T["conversation"]> {
    this.isStarting = true;
    try {
      const { conversation } = await request;
      if (conversation && !this.open.includes(conversation)) await this.begin(conversation, request);
      return conversation;
    } finally {
      this.isStarting = false;
    }
  }

  private async begin(conversation: string, request: Promise<unknown>, offerId?: string): Promise<void> {
    this.accepting.add(conversation);
    try {
      await request;
    } catch (error) {
      this.accepting.delete(conversation);
      this.agent.reload();
      throw error;
    }
    this.addToWork(conversation);
    if (offerId) this.agent.removeOffer(offerId);
    this.reloadAfterChange(conversation);
    this.popRecord(conversation);
  }

  /** Chooses among several matching CRM contacts, or with undefined takes the choice back. */
  async chooseContact(id: string, contact: string | undefined): Promise<void> {
    await api.put("/conversations/{id}/contact", { path: { id }, body: { contact } });
    await this.live.get(id)?.reloadGuidance();
    if (contact) await this.popRecord(id);
  }

  private async popRecord(id: string): Promise<void> {
    this.track();
    const live = this.live.get(id);
    if (!live) return;
    if (!live.data.conversation) await live.reloadConversation();
    if (!live.data.guidance) await live.reloadGuidance();
    const { recordUrl, openOnAccept } = live.data.guidance ?? {};
    if (this.showRecord) this.showRecord(live.data);
    else if (recordUrl && openOnAccept) window.open(recordUrl, "_blank", "noreferrer");
  }

  async decline({ offerId }: Offer): Promise<void> {
    await api.post("/offers/{id}/decline", { path: { id: offerId } }).finally(this.agent.reload);
    this.agent.removeOffer(offerId);
  }

  async reloadAfterChange(id: string): Promise<void> {
    this.agent.settle();
    this.agent.reload();
    await this.live.get(id)?.reloadConversation();
  }

  /** Removes a finished conversation from My work and discards its unsent input, unless a note is being sent. */
  close(id: string): void {
    if (this.unsent.isSendingNote(id)) return;
    const finished = this.live.get(id)?.data.conversation?.segments.filter(({ endedAt }) => endedAt) ?? [];
    this.closedSegments.push(...finished.map((segment) => segment.id));
    this.unsent.discard(id);
    this.removeFromWork(id);
  }

  private removeFromWork(id: string): void {
    this.open = this.open.filter((each) => each !== id);
    this.savedOpen.delete(id);
    this.track();
  }

  private receive(frame: ServerEvent): void {
    if (frame.type === "ready" || frame.type === "reset" || frame.type === "recovered") this.reloadAll();
    else if (frame.type === "event") this.receiveEvent(frame.event, frame.message);
    else if (frame.type === "pushing") this.agent.reload();
    else if (frame.type === "queues") this.agent.showQueues(frame.items);
    else if (frame.type === "workbins") this.agent.workbins.set(frame.items);
    else if (frame.type === "markFailed") this.live.get(frame.conversation)?.saveReadMark();
    else if (frame.type === "read" && frame.marks) this.live.get(frame.conversation)?.showMarks(frame.marks);
    else if (frame.type === "note") this.receiveNote(frame.conversation);
    else if (frame.type === "guidance") this.live.get(frame.conversation)?.reloadGuidance();
    else if (frame.type === "assist") this.live.get(frame.conversation)?.reloadSummaries();
    else if (frame.type === "channel") this.live.get(frame.conversation)?.reloadChannel();
    else if (frame.type === "spoken") this.live.get(frame.conversation)?.reloadSpoken();
    else if (frame.type === "read") this.live.get(frame.conversation)?.reloadMarks();
    else if (frame.type === "typing" && frame.from === "customer") {
      this.live.get(frame.conversation)?.setCustomerTyping(true);
    } else if (frame.type === "watching") {
      // Anything that happened before the start of the watch had no event.
      for (const [id, live] of this.live) {
        if (live.hasStarted && frame.conversations.includes(id) && !this.watched.includes(id)) live.reloadAll();
      }
      this.startLoads();
      this.watched = frame.conversations;
    }
  }

  private receiveEvent({ type, subject = "", data = {} }: CloudEvent, message?: Message): void {
    const [entity, id = ""] = subject.split("/");
    if (entity !== "conversation") {
      if (type === "com.tandem.offer.ended.v1") this.endOffer(String(data.offerId), data.outcome);
      // An offer grants access to a conversation that the agent may have opened, and been refused, before.
      const named = String(data.conversation);
      if (this.live.has(named) && !this.watched.includes(named)) events.renewWatches();
      this.agent.reloadUnlessPushed();
    } else if (type === "com.tandem.conversation.messagePosted.v1") {
      this.receiveMessage(id, Number(data.number), data.from === "customer", message);
    } else if (type === "com.tandem.conversation.deliveryChanged.v1") {
      this.live.get(id)?.showDeliveries(Number(data.firstNumber), Number(data.number), data.state);
      this.live.get(id)?.reloadChannel();
    } else {
      const change = itemChangeByOther(type, data, this.me);
      const isMine = this.work.get().some((work) => work.id === id && work.state !== "left");
      if (change && isMine) this.onSignal({ type: "item", conversation: id, change });
      this.agent.settle();
      this.live.get(id)?.reloadUnlessPushed();
    }
  }

  private endOffer(id: string, outcome: unknown): void {
    const wasShown = this.agent.data.get().offers.some(({ offerId }) => offerId === id);
    // An accepted offer stays until the reload that brings its slot, so that its conversation stays loaded.
    if (outcome !== "accepted") this.agent.removeOffer(id);
    if (wasShown && outcome === "withdrawn") this.onSignal({ type: "offerWithdrawn" });
  }

  private async receiveMessage(id: string, number: number, isFromCustomer: boolean, pushed?: Message): Promise<void> {
    const live = this.live.get(id);
    if (!live || number <= (live.data.transcript?.completeThrough ?? 0)) return;
    await (pushed ? live.addMessage(pushed) : live.reloadMessages());
    if (!isFromCustomer) return;
    live.setCustomerTyping(false);
    this.signalMessage(id, lastWritten(live.data, this.me)?.text ?? "");
  }

  private async receiveNote(id: string): Promise<void> {
    const live = this.live.get(id);
    const known = live?.data.notes?.at(-1)?.id;
    await live?.reloadNotes();
    const note = live?.data.notes?.at(-1);
    if (note?.kind === "consult" && note.id !== known && note.author.id !== this.me)
      this.signalMessage(id, noteSummary(note));
  }

  private signalMessage(conversation: string, text: string): void {
    const isTakingPart = this.work.get().some(({ id, segment }) => id === conversation && segment);
    if (isTakingPart) this.onSignal({ type: "message", conversation, text });
  }

  private reloadAll(): void {
    if (this.isFirstConnection && connectionState.get() === "live") {
      // The loads of the start are still current, and `pushing` reads the agent again if it comes later.
      this.isFirstConnection = false;
      if (events.pushes.has("agent")) this.agent.reload();
      return;
    }
    this.agent.reload();
    this.agent.reloadUnlessPushed();
    this.summaryEdits.save();
    if (this.isFirstConnection) return;
    this.watched = [];
    for (const live of this.live.values()) live.reloadAll();
  }

  /** Makes the first load of each new conversation. Several share one request. */
  private startLoads(): void {
    const added = [...this.live].filter(([, live]) => !live.hasStarted);
    const overviews = readOverviews(added.length > 1 ? added.map(([id]) => id) : []);
    for (const [id, live] of added) live.reloadAll(overviews.get(id));
  }

  private poll(): void {
    if (connectionState.get() !== "live") return;
    this.agent.reloadUnlessPushed();
    for (const live of this.live.values()) live.reloadFailedParts();
    this.summaryEdits.save();
  }

  /** Adds the agent's new slots to My work, and reloads each conversation whose slot has changed. */
  private followAgent(): void {
    const before = this.slots;
    const slots = this.agent.data.get().agent?.inHand;
    this.slots = slots;
    if (slots && slots !== before) {
      this.closedSegments = this.closedSegments.filter((id) => slots.some(({ segment }) => segment === id));
      for (const slot of slots) {
        if (slot.state === "alerting" || this.closedSegments.includes(slot.segment ?? "")) continue;
        this.addToWork(slot.conversation);
        const isKnown =
          !before || before.some(({ segment, state }) => segment === slot.segment && state !== "alerting");
        if (isKnown || this.accepting.delete(slot.conversation) || this.isStarting) continue;
        if (slot.state === "parked") {
          this.onSignal({ type: "parked" });
          continue;
        }
        this.onSignal({ type: "assigned", conversation: slot.conversation });
        // A browser opens a tab only after a click, but a CRM needs none.
        if (this.showRecord) this.popRecord(slot.conversation);
      }
      for (const id of changedConversations(before ?? slots, slots)) {
        this.live.get(id)?.bringForward();
        this.live.get(id)?.reloadConversation();
      }
    }
    this.track(!before);
  }

  private addToWork(id: string): void {
    if (this.open.includes(id)) return;
    this.open.push(id);
    this.savedOpen.write(id, Date.now());
  }

  /**
   * Loads and watches exactly the conversations that are needed now. Those that a page finds at its start stay in the
   * background until they are opened or change, unless a CRM follows them.
   */
  private track(isAtStart = !this.slots): void {
    const offered = this.agent.data.get().offers.map(({ conversation }) => conversation);
    const assigned = this.open.filter((id) => this.slots?.some(({ conversation }) => conversation === id));
    // Watches are limited, so finished conversations come last.
    const needed = new Set([...offered, ...assigned, ...(this.viewed ? [this.viewed] : []), ...this.open]);
    for (const id of this.live.keys()) if (!needed.has(id)) this.live.delete(id);
    for (const id of needed) {
      if (this.live.has(id)) continue;
      const live = new LiveConversation(id, () => this.publish());
      this.live.set(id, live);
      live.isInBackground = isAtStart && id !== this.viewed;
      if (connectionState.get() !== "live" && !this.isFirstConnection) live.reloadAll();
      else
        setTimeout(
          () => live.hasStarted || this.startLoads(),
          this.isFirstConnection ? firstWatchLimitMs : watchLimitMs,
        );
    }
    for (const id of this.showRecord ? needed : offered) this.live.get(id)?.bringForward();
    this.watched = this.watched.filter((id) => needed.has(id));
    events.watch([...needed]);
    this.publish();
  }

  private publish(): void {
    const work = this.open.flatMap((id) => this.find(id) ?? []);
    this.conversations.set(new Map([...this.live].map(([id, { data }]) => [id, data])));
    this.work.set(work.filter(({ state }) => state !== "snoozed"));
    this.outbox.removeEchoed();
    for (const each of work) {
      const live = this.live.get(each.id);
      if (!live?.isInBackground) live?.assist.follow(each);
      if (each.segment) this.openings.finish(each.id, each);
      this.unsent.saveNotesAfterTimeout(each);
    }
    const obsolete = findObsolete(work, this.slots, (each) => each.id === this.viewed || this.unsent.exists(each));
    // A snoozed conversation keeps its draft.
    if (obsolete?.state === "snoozed") this.removeFromWork(obsolete.id);
    else if (obsolete) this.close(obsolete.id);
  }
}
