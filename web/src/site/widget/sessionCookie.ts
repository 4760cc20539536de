import type { BrowserStorage } from "./browserStorage";
import type { Identity } from "./logic/identity";
import type { SavedSession, SavedState } from "./savedState";

const maxAgeSeconds = 30 * 86_400;

type Shared = SavedSession & { account?: Identity; author?: Identity };

/** Shares a guest's session among the subdomains of a site, each of which has its own storage. */
export class SessionCookie {
  /** `storage` remembers which session this origin last saw in the cookie. */
  constructor(
    private readonly name: string,
    private readonly saved: SavedState,
    private readonly storage: BrowserStorage,
  ) {}

  /** Takes over another subdomain's change, or else writes this one's. Returns whether the saved session changed. */
  sync(domain: string): boolean {
    const saved = this.saved;
    const shared = this.read();
    const { session, account, author } = saved;
    const isChanged = shared?.key !== this.storage.get("key") && shared?.key !== session?.key;
    if (isChanged) {
      if (session) saved.clear();
      saved.session = shared && { key: shared.key, token: shared.token };
      saved.account = shared?.account;
      saved.author = shared?.author;
    } else {
      const value = session && JSON.stringify({ ...session, account, author });
      if (value !== JSON.stringify(shared)) this.write(value, domain);
    }
    // The browser may have refused the cookie.
    const key = this.read()?.key;
    if (key !== this.storage.get("key")) this.storage.set("key", key);
    return isChanged;
  }

  private read(): Shared | undefined {
    try {
      const entry = document.cookie.split("; ").find((cookie) => cookie.startsWith(`${this.name}=`)) ?? "";
      const shared = JSON.parse(decodeURIComponent(entry.slice(this.name.length + 1)));
      return typeof shared.key === "string" && typeof shared.token === "string" ? shared : undefined;
    } catch {
      return undefined;
    }
  }

  private write(value: string | undefined, domain: string): void {
    const scope = `Max-Age=${value ? maxAgeSeconds : 0}; Path=/; Domain=${domain}; SameSite=Lax`;
    const secure = location.protocol === "https:" ? "; Secure" : "";
    // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is missing on sites without HTTPS
    document.cookie = `${this.name}=${encodeURIComponent(value ?? "")}; ${scope}${secure}`;
  }
}
