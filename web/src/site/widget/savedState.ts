import type { BrowserStorage } from "./browserStorage";
import type { Identity } from "./logic/identity";
import { inOrder, type Outgoing } from "./logic/outbox";
import type { Settings, StoredFile } from "./protocol";

const outboxPrefix = "outbox:";
/** Starts the key of a session that came from a link in a mail. */
export const linkKeyPrefix = "link-";

export interface SavedSession {
  /** Identifies the session in this browser. The token cannot, because the server renews it. */
  key: string;
  token: string;
}

export interface Draft {
  text: string;
  files: StoredFile[];
  /** When it was last changed, in milliseconds since 1970. */
  time?: number;
}

/** Checks the outline of a stored value, which other scripts of the site could have overwritten. */
function hasFields<Value>(value: unknown, types: Partial<Record<keyof Value, string>>): value is Value {
  const fields = new Map(Object.entries(value ?? {}));
  return Object.entries(types).every(([name, type]) =>
    type === "array" ? Array.isArray(fields.get(name)) : typeof fields.get(name) === type,
  );
}

function isOutgoing(value: unknown): value is Outgoing {
  return hasFields<Outgoing>(value, { clientId: "string", text: "string", files: "array", time: "number" });
}

/** The state that survives a reload and that the tabs of a site share. The transcript is never stored. */
export class SavedState {
  constructor(private readonly storage: BrowserStorage) {}

  get session(): SavedSession | undefined {
    const [session, renewal] = ["session", "renewal"].map((name) => {
      const value = this.storage.get(name);
      return hasFields<SavedSession>(value, { key: "string", token: "string" }) ? value : undefined;
    });
    return renewal?.key === session?.key ? renewal : session;
  }

  set session(session: SavedSession | undefined) {
    this.storage.set("session", session);
  }

  /** A renewed token has its own key, so that a late write cannot revive a session that another tab has just left. */
  set renewal(session: SavedSession | undefined) {
    this.storage.set("renewal", session);
  }

  /** The deployment's settings, stored with a session so that it can continue when the server cannot read them. */
  get settings(): Settings | undefined {
    const value = this.storage.get("settings");
    const outline = { mode: "string", color: "string", topics: "array", fileExtensions: "array" };
    return hasFields<Settings>(value, outline) ? value : undefined;
  }

  set settings(settings: Settings | undefined) {
    this.storage.set("settings", settings);
  }

  get draft(): Draft {
    const value = this.storage.get("draft");
    return hasFields<Draft>(value, { text: "string", files: "array" }) ? value : { text: "", files: [] };
  }

  set draft(draft: Draft) {
    this.storage.set("draft", draft.text || draft.files.length > 0 ? draft : undefined);
  }

  /** The user whom the site had named when the session or the draft was stored. */
  get account(): Identity | undefined {
    return this.identity("account");
  }

  set account(identity: Identity | undefined) {
    this.storage.set("account", identity);
  }

  /** The visitor who started the last session, and so wrote its unsent text. */
  get author(): Identity | undefined {
    return this.identity("author");
  }

  set author(identity: Identity | undefined) {
    this.storage.set("author", identity);
  }

  /** The id of the last message that the visitor has seen. */
  get readId(): string | undefined {
    const value = this.storage.get("read");
    return typeof value === "string" ? value : undefined;
  }

  set readId(id: string | undefined) {
    this.storage.set("read", id);
  }

  /** The id of the last reply for which a tab has played the sound. */
  get rungId(): unknown {
    return this.storage.get("rung");
  }

  set rungId(id: unknown) {
    this.storage.set("rung", id);
  }

  /** The checksum of the signed-in user to whom this state belongs. `clear` keeps it. */
  get owner(): number | undefined {
    const value = this.storage.get("owner");
    return typeof value === "number" ? value : undefined;
  }

  set owner(user: number | undefined) {
    this.storage.set("owner", user);
  }

  /** The session that a signed-in user has left, and that the server may still name as the newest. */
  get leftKey(): unknown {
    return this.storage.get("left");
  }

  set leftKey(key: unknown) {
    this.storage.set("left", key);
  }

  /** The id of the last sensitive question. The server cannot mark it during an outage. */
  get sensitiveId(): unknown {
    return this.storage.get("sensitive");
  }

  set sensitiveId(id: unknown) {
    this.storage.set("sensitive", id);
  }

  /** Each entry has its own key, so that two tabs that write at once cannot overwrite each other's messages. */
  get outbox(): Outgoing[] {
    const keys = this.storage.keys().filter((key) => key.startsWith(outboxPrefix));
    return inOrder(keys.map((key) => this.storage.get(key)).filter(isOutgoing));
  }

  putOutgoing(entry: Outgoing): void {
    this.storage.set(outboxPrefix + entry.clientId, entry);
  }

  removeOutgoing(clientId: string): void {
    this.storage.set(outboxPrefix + clientId, undefined);
  }

  clear(except: readonly string[] = []): void {
    for (const key of this.storage.keys())
      if (key !== "owner" && !except.includes(key)) this.storage.set(key, undefined);
  }

  private identity(key: string): Identity | undefined {
    const value = this.storage.get(key);
    return value && typeof value === "object" ? value : undefined;
  }
}
