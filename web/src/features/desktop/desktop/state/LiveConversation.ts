import { api, events, hasStatus, PushedDocument } from "../../../../shared/api";
import type { Conversation, Message, Note, ReadMarks } from "../../../../shared/api/generated";
import { accountChannel } from "../../../../shared/channels";
import { isSpoken, readSpoken, ScriptSession } from "../../../../shared/conversation";
import { reloader } from "../../../../shared/state";
import { readWorktype } from "../../../../shared/workitem";
import { LiveAssist } from "../assist/LiveAssist";
import { type ConversationData, isWritten } from "../model/conversationData";
import {
  type MessagePage,
  withDeliveries,
  withMessages,
  withNewest,
  withOlder,
  withProgress,
} from "../model/transcript";
import type { Overview } from "./overviews";

const pageSize = 50;
const typingMs = 5000;
const noGuidance = { details: [], matches: [], openOnAccept: false };

/** Loads the parts of one conversation and keeps them current. A part that is not pushed is reloaded after a hint. */
export class LiveConversation {
  data: ConversationData;
  readonly script = new ScriptSession((body) =>
    api.post("/conversations/{id}/script", { path: this.path, body, keepalive: true }),
  );
  readonly assist: LiveAssist;
  private readonly path: { id: string };
  /** Whether the first load has begun. */
  hasStarted = false;
  /** Whether only the parts for the work list are loaded, without script, summaries and suggestions. */
  isInBackground = false;
  private overview: Promise<Overview> | undefined;
  private readonly source: PushedDocument<Conversation>;
  /** Whether a hint about the channel came before the conversation, so that an overview may be out of date. */
  private isChannelDue = false;
  /** The lowest message number whose facts a draft or an older page needs. */
  private factsFrom = Infinity;
  private isReadingDeliveries = false;
  private namesLoadedFor = "";
  private guidanceLoadedFor = "";
  private typingTimer: number | undefined;
  private haveMarksFailed = false;
  private haveSummariesFailed = false;
  private hasSpokenFailed = false;
  /** The delivery states of messages from this number on may have changed. */
  private staleFrom = Infinity;
  /** Whether a redaction may have changed any of the loaded messages. */
  private isRedactionDue = false;

  constructor(
    id: string,
    private readonly onChange: () => void,
  ) {
    this.data = { id, names: {} };
    this.path = { id };
    this.assist = new LiveAssist(id);
    const request = () => api.get("/conversations/{id}", { path: this.path });
    this.source = new PushedDocument(events.pushes, `conversation/${id}`, request, this.loadConversation);
  }

  /** `overview` replaces the requests for its parts, in the first load. */
  async reloadAll(overview?: Promise<Overview>): Promise<void> {
    this.hasStarted = true;
    this.guidanceLoadedFor = "";
    this.overview = overview;
    const others = [
      this.reloadConversation(),
      overview ?? this.reloadChannel(),
      this.reloadSummaries(),
      this.reloadSpoken(),
    ];
    const { messages, notes, marks } = (await overview) ?? {};
    // A part that a hint has loaded meanwhile is newer.
    if (messages && !this.data.transcript) this.update({ transcript: withNewest(undefined, messages) });
    if (notes && !this.data.notes) this.update({ notes, seenNotes: notes.length });
    if (marks) this.showMarks(marks);
    await Promise.all([
      ...others,
      messages ?? this.reloadDeliveries(1),
      notes ?? this.reloadNotes(),
      marks ?? this.reloadMarks(),
    ]);
  }

  /** Loads the parts that were left out in the background. */
  bringForward(): void {
    if (!this.isInBackground) return;
    this.isInBackground = false;
    if (this.data.conversation) this.reloadGuidance();
    if (this.hasStarted) this.reloadSummaries();
  }

  reloadFailedParts(): void {
    const { conversationError, customerError, transcriptError, notesError } = this.data;
    if (conversationError) this.reloadConversation();
    if (customerError) this.reloadCustomer();
    if (transcriptError) this.reloadMessages();
    // No signal follows when an administrator reverses an opt-out.
    if (this.data.channelError || this.data.channel?.optedOut) this.reloadChannel();
    if (notesError) this.reloadNotes();
    const isCalling = this.script.state.get().view?.blocks.some(({ status }) => status === "running");
    if (isCalling || this.data.guidanceError) this.reloadGuidance();
    if (this.haveMarksFailed) this.reloadMarks();
    if (this.haveSummariesFailed) this.reloadSummaries();
    if (this.hasSpokenFailed) this.reloadSpoken();
    this.assist.reloadFailedParts();
  }

  reloadConversation(): Promise<void> {
    this.source.invalidate();
    return this.loadConversation();
  }

  reloadUnlessPushed(): void {
    if (!this.source.isFollowed) this.reloadConversation();
  }

  private get isErased(): boolean {
    return this.data.conversation?.identification === "forgotten";
  }

  private readonly loadConversation = reloader(
    async () => {
      const conversation = await this.source.read();
      const known = await this.overview;
      this.overview = undefined;
      const [names, task] = await Promise.all([this.loadNames(conversation, known), this.loadItem(conversation)]);
      const customer = known?.customer?.id === conversation.customerId ? known?.customer : undefined;
      const hasNewCustomer =
        conversation.customerId !== this.data.conversation?.customerId ||
        conversation.customerUnverified !== this.data.conversation?.customerUnverified;
      const isNewlyErased = conversation.identification === "forgotten" && !this.isErased;
      if (isNewlyErased && this.data.conversation) this.dropContent();
      const isNewlyRedacted = (conversation.redactionCount ?? 0) > (this.data.conversation?.redactionCount ?? 0);
      const parts = known && { ...known.parts, ...(customer && { customer }) };
      this.update({ conversation, names, ...task, ...parts, conversationError: undefined });
      if (!this.data.channel || this.isChannelDue) this.reloadChannel();
      if (!this.data.spoken || isNewlyRedacted) this.reloadSpoken();
      this.isRedactionDue ||= isNewlyRedacted;
      if (isNewlyRedacted) this.reloadMessages();
      if (hasNewCustomer && !customer) this.reloadCustomer();
      const { queue, owner, customerId, identification, attributes } = conversation;
      const inputs = JSON.stringify([queue, owner, customerId, identification, attributes]);
      if (inputs !== this.guidanceLoadedFor && !this.isInBackground) this.reloadGuidance();
      this.guidanceLoadedFor = inputs;
    },
    (conversationError) => this.update({ conversationError }),
  );

  /** Reloads only add to the thread, so what an erasure has removed would otherwise stay on screen. */
  private dropContent(): void {
    this.update({ transcript: undefined, notes: [], spoken: [], summaries: undefined, channel: undefined });
    this.reloadMessages();
  }

  readonly reloadChannel = reloader(
    async () => {
      this.isChannelDue = !this.data.conversation;
      if (!accountChannel(this.data.conversation)) return;
      const first = this.firstWithFacts;
      const query = { after: first < Infinity ? Math.max(first - 1, 0) : undefined };
      const channel = await api.get("/conversations/{id}/channel", { path: this.path, query });
      this.update({ channel, channelError: undefined });
    },
    (channelError) => this.update({ channelError }),
  );

  private get firstWithFacts(): number {
    return Math.min(this.factsFrom, this.data.transcript?.messages[0]?.number ?? Infinity);
  }

  /** The channel has facts only of the messages that are shown. This extends it to an older one. */
  async loadFactsFrom(number = Infinity): Promise<void> {
    this.factsFrom = Math.min(this.factsFrom, Math.max(number, 1));
    if ((this.data.channel?.after ?? 0) >= this.firstWithFacts) await this.reloadChannel();
  }

  readonly reloadGuidance = reloader(
    () =>
      this.script.load(async () => {
        const guidance = await api.get("/conversations/{id}/guidance", { path: this.path });
        this.update({ guidance, guidanceError: undefined });
        return guidance.script ?? undefined;
      }),
    // A server that runs without the part `scripts` has no such route.
    (error) =>
      this.update(
        hasStatus(error, 403, 404) ? { guidance: noGuidance, guidanceError: undefined } : { guidanceError: error },
      ),
  );

  readonly reloadSummaries = reloader(
    async () => {
      if (this.isInBackground) return;
      this.update({ summaries: await api.get("/conversations/{id}/summaries", { path: this.path }) });
      this.haveSummariesFailed = false;
    },
    (error) => {
      this.haveSummariesFailed = !hasStatus(error, 403, 404);
    },
  );

  readonly reloadSpoken = reloader(
    async () => {
      const { id, conversation } = this.data;
      if (!isSpoken(conversation?.mediaType)) return;
      // The hint for a redacted line is the same as for a new one.
      const spoken = (!conversation?.redactionCount && this.data.spoken) || [];
      this.update({ spoken: [...spoken, ...(await readSpoken(id, spoken.at(-1)?.number))] });
      this.hasSpokenFailed = false;
    },
    (error) => {
      this.hasSpokenFailed = !hasStatus(error, 403, 404);
    },
  );

  readonly reloadCustomer = reloader(
    async () => {
      const isKnown = this.data.conversation?.customerId;
      const customer = isKnown ? await api.get("/conversations/{id}/customer", { path: this.path }) : undefined;
      this.update({ customer, isCustomerHidden: false, customerError: undefined });
    },
    (customerError) =>
      this.update(
        hasStatus(customerError, 404) && this.data.conversation?.customerUnverified
          ? { customer: undefined, isCustomerHidden: true, customerError: undefined }
          : { customerError },
      ),
  );

  readonly reloadMessages = reloader(
    async () => {
      const { conversation, transcript } = this.data;
      if (transcript && conversation && !isWritten(conversation.mediaType) && !isSpoken(conversation.mediaType)) return;
      if (!transcript) this.staleFrom = Infinity;
      const wasErased = this.isErased;
      const query = { after: transcript?.completeThrough, limit: pageSize };
      const page = await api.get("/conversations/{id}/messages", { path: this.path, query });
      // `dropContent` has requested another load.
      if (conversation && this.isErased && !wasErased) return;
      this.update({ transcript: withNewest(this.data.transcript, page), transcriptError: undefined });
      await this.loadDeliveries();
    },
    (transcriptError) => this.update({ transcriptError }),
  );

  showDeliveries(first: number, last: number, state: unknown): void {
    const loaded = this.isReadingDeliveries ? undefined : this.data.transcript;
    const transcript = loaded && withProgress(loaded, first, last, state);
    if (transcript) this.update({ transcript });
    else this.reloadDeliveries(first);
  }

  private reloadDeliveries(firstNumber: number): Promise<void> {
    this.staleFrom = Math.min(this.staleFrom, firstNumber);
    return this.reloadMessages();
  }

  readonly reloadNotes = reloader(
    async () => {
      const { items } = await api.get("/conversations/{id}/notes", { path: this.path });
      // A note that this tab added during the request is not in the response yet.
      const added = this.data.notes?.filter((note) => !items.some(({ id }) => id === note.id)) ?? [];
      const seenNotes = this.data.seenNotes ?? items.length;
      this.update({ notes: [...items, ...added], seenNotes, notesError: undefined });
    },
    (notesError) => this.update({ notesError }),
  );

  readonly reloadMarks = reloader(
    async () => {
      const marks = await api.get("/conversations/{id}/read-marks", { path: this.path });
      this.haveMarksFailed = false;
      this.showMarks(marks);
      if (marks.agent < (this.data.marks?.agent ?? 0)) this.saveReadMark();
    },
    () => {
      this.haveMarksFailed = true;
    },
  );

  showMarks({ agent, customer }: ReadMarks): void {
    const { marks } = this.data;
    this.update({
      marks: { agent: Math.max(agent, marks?.agent ?? 0), customer: Math.max(customer, marks?.customer ?? 0) },
    });
  }

  readonly saveReadMark = reloader(
    async () => {
      const body = { number: this.data.marks?.agent ?? 0 };
      await api.put("/conversations/{id}/read-marks", { path: this.path, body });
    },
    () => {
      this.haveMarksFailed = true;
    },
  );

  async loadOlder(): Promise<void> {
    const cursor = this.data.transcript?.olderCursor;
    if (!cursor) return;
    const [page] = await Promise.all([
      api.get("/conversations/{id}/messages", { path: this.path, query: { cursor, limit: pageSize } }),
      this.loadFactsFrom((this.data.transcript?.messages[0]?.number ?? 1) - pageSize),
    ]);
    if (this.data.transcript) this.update({ transcript: withOlder(this.data.transcript, cursor, page) });
  }

  /** Adds a sent or pushed message. It reads after a gap, and after an erasure, which the message may predate. */
  async addMessage(message: Message): Promise<void> {
    const { transcript } = this.data;
    if (transcript && !this.isErased) this.update({ transcript: withMessages(transcript, [message]) });
    if ((this.data.transcript?.completeThrough ?? 0) < message.number) await this.reloadMessages();
  }

  addNote(note: Note): void {
    const { notes } = this.data;
    if (!notes) this.reloadNotes();
    else if (!notes.some(({ id }) => id === note.id)) this.update({ notes: [...notes, note] });
  }

  /** Records that the agent has seen the thread. `tellCustomer` also moves the read mark that the customer sees. */
  markSeen(tellCustomer: boolean): void {
    const { notes, seenNotes, marks, transcript } = this.data;
    if (notes && notes.length !== seenNotes) this.update({ seenNotes: notes.length });
    const newest = transcript?.messages.filter(({ from }) => from === "customer").at(-1)?.number ?? 0;
    if (!tellCustomer || newest <= (marks?.agent ?? 0)) return;
    this.update({ marks: { customer: marks?.customer ?? 0, agent: newest } });
    if (!events.markRead(this.data.id, newest)) this.saveReadMark();
  }

  setCustomerTyping(isCustomerTyping: boolean): void {
    clearTimeout(this.typingTimer);
    if (isCustomerTyping) this.typingTimer = window.setTimeout(() => this.setCustomerTyping(false), typingMs);
    if (isCustomerTyping !== !!this.data.isCustomerTyping) this.update({ isCustomerTyping });
  }

  private async loadDeliveries(): Promise<void> {
    const isRedactionDue = this.isRedactionDue;
    const oldest = this.data.transcript?.messages.find(
      ({ number, delivery }) => isRedactionDue || (number >= this.staleFrom && delivery && delivery.state !== "read"),
    );
    this.staleFrom = Infinity;
    this.isRedactionDue = false;
    if (!oldest) return;
    this.isReadingDeliveries = true;
    try {
      let cursor: string | undefined;
      do {
        const query = { after: oldest.number - 1, cursor, limit: pageSize };
        const page: MessagePage = await api.get("/conversations/{id}/messages", { path: this.path, query });
        if (this.data.transcript) this.update({ transcript: withDeliveries(this.data.transcript, page.items) });
        cursor = page.nextCursor ?? undefined;
      } while (cursor);
    } catch (error) {
      this.staleFrom = Math.min(this.staleFrom, oldest.number);
      this.isRedactionDue ||= isRedactionDue;
      throw error;
    } finally {
      this.isReadingDeliveries = false;
    }
  }

  /** Names change only when the conversation meets another queue, agent or customer. Ids stand in after a failure. */
  private async loadNames({ queue, segments, participants, customerId }: Conversation, known?: Overview) {
    const mentioned = JSON.stringify([queue, segments.map(({ id }) => id), participants, customerId]);
    if (mentioned === this.namesLoadedFor) return this.data.names;
    const names =
      known?.names ?? (await api.get("/conversations/{id}/names", { path: this.path }).catch(() => undefined));
    if (names) this.namesLoadedFor = mentioned;
    return names ?? this.data.names;
  }

  private async loadItem({ mediaType }: Conversation): Promise<Pick<ConversationData, "item" | "worktype">> {
    if (mediaType !== "workitem") return {};
    const item = await api.get("/workitems/{id}", { path: this.path });
    const isUnchanged = item.version === this.data.item?.version;
    return { item, worktype: isUnchanged ? this.data.worktype : await readWorktype(item.worktype) };
  }

  private update(change: Partial<ConversationData>): void {
    this.data = { ...this.data, ...change };
    this.onChange();
    if (change.transcript || change.channel) this.loadFactsFrom();
  }
}
