import { type Api, ApiError, reasonOf } from "./api";
import { compare, type Identity, identityOf } from "./logic/identity";
import { lengthRefusal, outboxRefusal } from "./logic/limits";
import { acknowledge, newEntry, nextToSend, notInThread, type Outgoing } from "./logic/outbox";
import { randomId } from "./logic/randomId";
import { newStatus, type Screen, screen } from "./logic/screen";
import { type Row, rows, unread } from "./logic/thread";
import type { Choice, Message, Settings, Status, Visitor } from "./protocol";
import { RetryingTask } from "./retryingTask";
import type { Draft, SavedState } from "./savedState";
import { Session } from "./session";
import { requestSession } from "./sessionRequest";
import type { SignIn } from "./signIn";
import { withDetails } from "./siteApi";
import { t } from "./translation";

/** Only its age tells whether an anonymous visitor's unsent text belongs to the person who starts the next chat. */
const anonymousDraftMs = 15 * 60_000;

/** The state of the widget and the visitor's actions on it. The views render it after each `onChange`. */
export class Chat {
  session?: Session;
  /** The state of the signed-in user, or else the guest's. */
  saved: SavedState;
  /** Details for the next session, from the form or from the site. */
  visitor: Visitor = {};
  /** Rises whenever another person may have taken over. The views then drop what was entered in them. */
  generation = 0;
  attributes: Record<string, string> = {};
  /** The token of an accepted offer, which routes the next session in place of a topic. */
  offer?: string;
  private siteDetails: Visitor = {};
  private hasExpired = false;
  private starting?: Promise<Session>;
  private readonly sender = new RetryingTask(
    () => this.sendOutbox(),
    () => this.changed(),
  );

  constructor(
    public settings: Settings,
    readonly deploymentPath: string,
    readonly api: Api,
    readonly signIn: SignIn,
    private readonly onChange: () => void,
  ) {
    this.saved = signIn.saved;
    this.adoptSavedSession();
    this.sender.run();
  }

  applySettings(settings: Settings): void {
    this.settings = settings;
    if (this.session && !settings.degraded) this.saved.settings = settings;
  }

  /** The settings without the questions that a signed identity answers. */
  get formSettings(): Settings {
    return this.isSignedIn ? { ...this.settings, askName: false, askEmail: false } : this.settings;
  }

  get status(): Status {
    return this.session?.status ?? newStatus;
  }

  get rows(): Row[] {
    return this.sessionState === "loading" ? [] : rows(this.messages, this.saved.outbox, this.status);
  }

  get unread(): Message[] {
    return this.sessionState === "loaded" ? unread(this.messages, this.status, this.saved.readId) : [];
  }

  get screen(): Screen {
    return screen({
      settings: this.formSettings,
      isSignInRefused: this.signIn.refusal !== undefined,
      session: this.sessionState,
      status: this.status,
      hasMessages: this.messages.length + this.saved.outbox.length > 0,
      isReconnecting: this.sender.isFailing || this.session?.isReconnecting === true,
      isDelayed: this.sender.isServerFailing || this.session?.isServerFailing === true,
      isBusy: this.sender.isDeferred,
      hasExpired: this.hasExpired,
      hasOffer: this.offer !== undefined,
      topic: this.visitor.topic,
    });
  }

  /** Whether a new session would lose nothing. A messaging thread continues for as long as its session. */
  get canTakeOffer(): boolean {
    const { isAvailable, stage } = this.screen;
    const isUnused = stage !== "loading" && this.status.state === "new" && this.rows.length === 0;
    return isAvailable && !this.settings.degraded && (isUnused || stage === "ended");
  }

  takeOffer(visit: string, details: Visitor): void {
    if (!this.canTakeOffer) return;
    this.restart();
    this.offer = visit;
    this.visitor.name ??= details.name;
    this.visitor.email ??= details.email;
  }

  /** The id of the flow's open question, if its answer must stay out of the transcript. */
  get sensitiveQuestion(): string | undefined {
    const last = this.messages[this.messages.length - 1];
    const isSensitive = last?.sensitive || last?.id === this.saved.sensitiveId;
    return isSensitive && this.status.state === "selfService" ? last?.id : undefined;
  }

  get draft(): Draft {
    return this.saved.draft;
  }

  /** Whether the visitor has written or attached something that the server does not have. */
  get hasUnsent(): boolean {
    return this.draft.text.trim() !== "" || this.draft.files.length + this.unconfirmed.length > 0;
  }

  editDraft(change: Partial<Draft>): void {
    this.saved.draft = { ...this.saved.draft, ...change, time: Date.now() };
    this.saveAccount();
    this.changed();
  }

  /** The user whom the site has named, on this page or an earlier one. */
  get account(): Identity | undefined {
    return this.saved.account ?? identityOf(this.siteDetails);
  }

  /** Applies the site's details. If they name another user, `onReplace` runs and the previous user's chat is left. */
  setSiteDetails(changes: Visitor, onReplace: () => void): void {
    const topics = this.settings.topics.map((topic) => topic.id);
    const named = identityOf(withDetails({}, changes, topics));
    if (compare(this.account, named) === "different") {
      onReplace();
      this.saved.clear();
    }
    if (compare(identityOf(this.siteDetails), named) === "different") this.clearPage();
    this.adoptSavedSession();
    this.siteDetails = withDetails(this.siteDetails, changes, topics);
    this.visitor = withDetails(this.visitor, changes, topics);
    if (this.session || this.hasUnsent) this.saveAccount();
  }

  /** Starts a session from the form. The unsent text of the last chat returns only to its author. */
  startAs(details: Visitor): Promise<Session> {
    this.visitor = { ...this.visitor, ...details };
    const { author } = this.saved;
    if (author && !this.isSignedIn && compare(author, identityOf(this.visitor)) !== "same")
      this.editDraft({ text: "" });
    return this.start();
  }

  /** Returns to the form, where the same visitor corrects their details. */
  changeDetails(): void {
    this.saved.author = undefined;
    this.restart();
  }

  /** Whether `end` deletes unsent text, because nothing would tell its author from the next visitor. */
  get endDiscardsUnsent(): boolean {
    return this.settings.mode === "chat" && !this.saved.author && !this.isSignedIn;
  }

  async end(): Promise<void> {
    const { session } = this;
    await session?.end();
    if (session !== this.session || !this.endDiscardsUnsent) return;
    for (const { clientId } of this.unconfirmed) this.saved.removeOutgoing(clientId);
    this.editDraft({ text: "", files: [] });
  }

  /** Returns the session, and creates it first if there is none. */
  start(): Promise<Session> {
    if (this.session) return Promise.resolve(this.session);
    if (this.starting) return this.starting;
    const starting: Promise<Session> = this.createSession().finally(() => {
      if (this.starting === starting) this.starting = undefined;
    });
    this.starting = starting;
    return starting;
  }

  /** Moves the draft to the outbox, or returns the reason why it has to stay. */
  sendDraft(): string | undefined {
    const text = this.draft.text.trim();
    const { files } = this.draft;
    if (!text && files.length === 0) return undefined;
    const refusal = lengthRefusal(text, this.settings.maxMessageLength) ?? outboxRefusal(this.saved.outbox.length);
    if (refusal) return refusal;
    // It would hold back all later text.
    if (files.length > 0 && this.status.degraded)
      return t("Files cannot be sent right now. Remove them to send your text, or try again shortly.");
    this.enqueue({ text, files });
    this.editDraft({ text: "", files: [] });
    return undefined;
  }

  /** Whether the buttons of messages can send a reply now. */
  get canChoose(): boolean {
    return this.screen.stage === "compose" && !outboxRefusal(this.saved.outbox.length);
  }

  /** Sends a quick reply or a card's button, and leaves the draft as it is. */
  choose(label: string, choice: Choice): void {
    this.enqueue({ text: label, files: [], choice });
    this.changed();
  }

  /** Sends a refused message again, as a new message at the end. */
  retry(clientId: string): void {
    const entry = this.outgoing(clientId);
    if (entry) this.enqueue(entry);
    this.discard(clientId);
  }

  discard(clientId: string): void {
    this.saved.removeOutgoing(clientId);
    this.changed();
  }

  markRead(): void {
    if (this.unread.length === 0) return;
    this.session?.markRead();
    this.changed();
  }

  /** Leaves the session. Text that was never sent returns to the draft, unless it may be an earlier visitor's. */
  restart(): void {
    if (this.status.state !== "new") this.offer = undefined;
    const unsent = [...this.unconfirmed, this.draft].filter((content) => content.text);
    const time = Math.max(0, ...unsent.map((content) => content.time ?? Date.now()));
    const isOver = this.hasExpired || this.screen.stage === "ended";
    const isAbandoned = isOver && this.endDiscardsUnsent && Date.now() - time > anonymousDraftMs;
    this.saved.clear(["account", "author"]);
    if (this.isSignedIn) this.saved.leftKey = this.session?.key;
    if (!isAbandoned) this.saved.draft = { text: unsent.map(({ text }) => text).join("\n"), files: [], time };
    this.adoptSavedSession();
  }

  /** Removes everything that this browser knows of the visitor. */
  forget(): void {
    this.saved.clear();
    this.clearPage();
    this.adoptSavedSession();
  }

  /** Follows a sign-out in another tab, unless the site has already named the next user here. */
  adoptSignOut(account: Identity | undefined): void {
    if (compare(account, identityOf(this.siteDetails)) !== "different") this.clearPage();
    this.changed();
  }

  /** Catches up after the tab or the network has been away. */
  refresh(): void {
    this.session?.refresh();
    if (!this.session || this.screen.stage === "ended") this.signIn.refresh();
    this.sender.run();
  }

  /** Follows the saved session, which another tab may have created or left. */
  adoptSavedSession(): void {
    if (this.saved !== this.signIn.saved) {
      this.saved = this.signIn.saved;
      this.clearEntries();
      queueMicrotask(() => this.sender.run());
    }
    const key = this.saved.session?.key;
    if (key !== this.session?.key) {
      if (this.session && (this.hasExpired || this.status.state !== "new")) this.clearEntries();
      this.session?.close();
      this.session = undefined;
      if (key) this.openSession(key, false);
      else this.saved.renewal = undefined;
    }
    this.changed();
  }

  /** Stops all network activity, for good. */
  close(): void {
    this.sender.stop();
    this.session?.close();
  }

  private get isSignedIn(): boolean {
    return this.signIn.user !== undefined;
  }

  private get messages(): Message[] {
    return this.session?.messages ?? [];
  }

  private get unconfirmed(): Outgoing[] {
    return notInThread(this.saved.outbox, this.messages).filter((entry) => !entry.id);
  }

  private get sessionState(): "none" | "loading" | "loaded" {
    if (this.signIn.isPending) return "loading";
    if (!this.session) return "none";
    return this.session.isLoaded ? "loaded" : "loading";
  }

  private outgoing(clientId: string): Outgoing | undefined {
    return this.saved.outbox.find((entry) => entry.clientId === clientId);
  }

  private saveAccount(): void {
    this.saved.account = identityOf(this.siteDetails) ?? this.saved.account;
  }

  /** Drops what the visitor has entered on this page. The site's details stay. */
  private clearEntries(): void {
    this.visitor = { ...this.siteDetails };
    this.starting = undefined;
    this.generation += 1;
  }

  private clearPage(): void {
    this.siteDetails = {};
    this.attributes = {};
    this.offer = undefined;
    this.hasExpired = false;
    this.clearEntries();
  }

  private changed(): void {
    for (const { id, clientId } of this.saved.outbox) {
      if (id && this.messages.some((message) => message.id === id)) this.saved.removeOutgoing(clientId);
    }
    this.onChange();
  }

  private async createSession(): Promise<Session> {
    const visit = this.offer ?? window.TandemTracking?.visitToken();
    const details = { ...this.visitor, attributes: this.attributes, visit };
    const { generation } = this;
    const { token, id } = await this.signIn.renewing(() =>
      requestSession(this.api, this.deploymentPath, { ...details, identity: this.signIn.identity }),
    );
    if (generation !== this.generation) throw new Error("The visitor signed out while the session was starting.");
    // Another tab may have created a session in the meantime.
    if (this.session) return this.session;
    const key = id ?? randomId();
    this.saved.leftKey = undefined;
    this.saved.session = { key, token };
    this.saved.settings = this.settings;
    this.saved.author = identityOf(details);
    this.saveAccount();
    // A signed-in user may have begun this session on another device.
    return this.openSession(key, !id);
  }

  private openSession(key: string, isNew: boolean): Session {
    const listener = {
      onChange: () => this.changed(),
      onConnected: () => this.sender.run(),
      renewing: this.signIn.renewing.bind(this.signIn),
      onExpired: (session: Session) => {
        if (session !== this.session) return;
        this.hasExpired = true;
        this.restart();
      },
    };
    const isLiveChat = this.settings.mode === "chat";
    this.session = new Session(key, this.api, this.saved, listener, { isNew, isLiveChat });
    this.hasExpired = false;
    this.changed();
    return this.session;
  }

  private enqueue({ text, files, choice }: Draft & { choice?: Choice }): void {
    const content = { clientId: randomId(), text, files, choice };
    this.saved.putOutgoing(newEntry(content, this.saved.outbox, this.messages, Date.now()));
    this.sender.run();
  }

  /** Sends one message at a time. Tabs need no lock: each sends only the oldest entry, under the same clientId. */
  private async sendOutbox(): Promise<void> {
    for (let entry = nextToSend(this.saved.outbox); entry; entry = nextToSend(this.saved.outbox)) {
      try {
        const id = await (await this.start()).post(entry);
        for (const changed of acknowledge(this.saved.outbox, entry.clientId, id)) this.saved.putOutgoing(changed);
      } catch (error) {
        if (error instanceof ApiError && error.isTemporary) throw error;
        if (this.outgoing(entry.clientId)) this.saved.putOutgoing({ ...entry, failure: reasonOf(error) });
      }
      this.changed();
    }
  }
}
