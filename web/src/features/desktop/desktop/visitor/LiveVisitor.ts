import { api, events, type ServerEvent } from "../../../../shared/api";
import type { WebVisitor } from "../../../../shared/api/generated";
import { reloader, Store } from "../../../../shared/state";
import type { ConversationData } from "../model/conversationData";
import { isFromWeb } from "../model/identity";

/** A visitor who moves to another page of the site is back within this time. */
const navigationMs = 3000;
/** The most conversations whose visitors are remembered. */
const visitorLimit = 100;

/** A callback that a chat has booked has the widget's attributes too. */
export function isInWidget(data: ConversationData): boolean {
  return isFromWeb(data) && ["chat", "message"].includes(data.conversation?.mediaType ?? "");
}

/** The visitor of a web conversation. It is read only when there is reason to think that the visitor is away. */
export class LiveVisitor {
  private static readonly known = new Map<string, LiveVisitor>();

  /** Undefined until the first read. */
  readonly state = new Store<WebVisitor | undefined>(undefined);
  private timer?: number;

  private constructor(private readonly id: string) {}

  static of(id: string): LiveVisitor {
    const { known } = LiveVisitor;
    if (known.size === 0) events.subscribe(LiveVisitor.receive);
    const visitor = known.get(id) ?? new LiveVisitor(id);
    known.delete(id);
    known.set(id, visitor);
    for (const oldest of known.keys()) if (known.size > visitorLimit) known.delete(oldest);
    return visitor;
  }

  private static receive(frame: ServerEvent): void {
    if (frame.type === "visitor") LiveVisitor.of(frame.conversation).follow(frame.presence);
    if (frame.type === "ready" || frame.type === "reset") {
      for (const { state } of LiveVisitor.known.values()) state.set(undefined);
    }
  }

  /** After a failure the desktop shows nothing about the visitor, until the next signal or reply. */
  readonly reload = reloader(
    async () => this.state.set(await api.get("/conversations/{id}/visitor", { path: { id: this.id } })),
    () => this.state.set(undefined),
  );

  /** Reads the state after a moment. Returns a function that cancels this. */
  reloadSoon(): () => void {
    const timer = window.setTimeout(this.reload, navigationMs);
    return () => clearTimeout(timer);
  }

  private follow(presence: string | null | undefined): void {
    if (presence) clearTimeout(this.timer);
    if (presence === "away") this.timer = window.setTimeout(this.reload, navigationMs);
    else if (!presence || this.state.get()?.present === false) this.reload();
  }
}
