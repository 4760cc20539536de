import { api, events, isTemporary, serverNow } from "../../../../shared/api";
import type { TeamChat } from "../../../../shared/api/generated";
import { reloader, Store } from "../../../../shared/state";
import { toastError } from "../../../../shared/ui";
import type { Meeting } from "../meeting/Meeting";
import { Drafts, draftKey } from "./Drafts";
import { Outbox } from "./Outbox";

export const ringMs = 45_000;
const retryMs = 10_000;

interface OpenThread {
  chat: string;
  state: { get(): { error?: unknown } };
  reload: () => Promise<void>;
}

/** The user's chats, unsent messages and video call. It lives as long as the tab is signed in. */
export class Team {
  readonly chats = new Store<{ items?: TeamChat[]; error?: unknown }>({});
  /** The chats whose video call has just started without the user. */
  readonly ringing = new Store<readonly string[]>([]);
  readonly meeting = new Store<Meeting | undefined>(undefined);
  /** The conversations that have team chat beside them, each with the chosen chat or "". */
  readonly asking = new Store<Readonly<Record<string, string | undefined>>>({});
  /** The threads on screen. */
  readonly threads = new Set<OpenThread>();
  readonly drafts: Drafts;
  readonly outbox: Outbox;

  readonly reload = reloader(
    async () => this.adopt((await api.get("/team-chats")).items),
    (error) => this.chats.set({ ...this.chats.get(), error }),
  );

  constructor(
    readonly me: string,
    private readonly onMessage: (chat: TeamChat, team: Team) => void,
  ) {
    this.drafts = new Drafts(me);
    this.outbox = new Outbox(me, () => this.reloadThreads());
  }

  start(): () => void {
    const unsubscribe = events.subscribe(({ type }) => {
      if (type !== "ready" && type !== "reset" && type !== "teamChat") return;
      this.reload();
      this.reloadThreads();
    });
    const retry = setInterval(() => this.reloadFailed(), retryMs);
    const stopDrafts = this.drafts.start();
    this.outbox.start();
    return () => {
      unsubscribe();
      clearInterval(retry);
      stopDrafts();
      this.outbox.stop();
      this.meeting.get()?.leave();
    };
  }

  /** Returns the id of the chat with one colleague, or of a new group. */
  async open(members: string[], name?: string): Promise<string> {
    const { id } = await api.post("/team-chats", { body: { members, name } });
    await this.reload();
    return id;
  }

  ask(conversation: string, chat: string | undefined): void {
    this.asking.set({ ...this.asking.get(), [conversation]: chat });
  }

  /** Returns the chats with a draft, also beside a conversation, or with a message that the server does not have. */
  chatsWithUnsent(): TeamChat[] {
    const conversations = [undefined, ...Object.keys(this.asking.get())];
    return (this.chats.get().items ?? []).filter(({ id }) => {
      const drafts = conversations.map((conversation) => this.drafts.get(draftKey(id, conversation)));
      const hasDraft = drafts.some(({ text, files, uploads }) => text.trim() || files.length + uploads.length > 0);
      return hasDraft || this.outbox.entries.get().some(({ chat }) => chat === id);
    });
  }

  /** Starts or joins a chat's video call, and leaves any other. */
  join(chat: string, withCamera = true): void {
    this.stopRinging(chat);
    import("../meeting/Meeting").then(({ Meeting }) => {
      if (this.meeting.get()?.chat === chat) return;
      this.meeting.get()?.leave();
      const meeting = new Meeting(chat, this.me, () => this.meeting.set(undefined));
      this.meeting.set(meeting);
      meeting.start(withCamera);
    }, toastError);
  }

  stopRinging(chat: string): void {
    this.ringing.set(this.ringing.get().filter((id) => id !== chat));
  }

  private reloadFailed(): void {
    if (isTemporary(this.chats.get().error)) this.reload();
    for (const { state, reload } of this.threads) if (isTemporary(state.get().error)) reload();
  }

  private reloadThreads(): Promise<unknown> {
    return Promise.all([...this.threads].map(({ reload }) => reload()));
  }

  private adopt(items: TeamChat[]): void {
    const earlier = this.chats.get().items;
    const before = ({ id }: TeamChat) => earlier?.find((chat) => chat.id === id);
    const isNews = (chat: TeamChat) =>
      chat.unread > 0 && (chat.lastMessage?.number ?? 0) > (before(chat)?.lastMessage?.number ?? 0);
    const rings = (chat: TeamChat) => {
      if (chat.inMeeting.length === 0 || chat.inMeeting.includes(this.me)) return false;
      if (this.ringing.get().includes(chat.id) || before(chat)?.inMeeting.length === 0) return true;
      const last = chat.lastMessage;
      return isNews(chat) && last?.kind === "meeting" && serverNow() - Date.parse(last.time) < ringMs;
    };
    this.chats.set({ items });
    this.ringing.set(items.filter(rings).map(({ id }) => id));
    if (earlier) for (const chat of items.filter(isNews)) this.onMessage(chat, this);
  }
}
