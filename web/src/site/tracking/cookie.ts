import { randomId } from "../widget/logic/randomId";
import type { Settings } from "./protocol";

/** The cookie with the visitor's secret. It is read on each use, because another tab may have replaced or removed it. */
export class VisitorCookie {
  private readonly prefix: string;

  constructor(
    site: string,
    private readonly settings: Settings,
  ) {
    this.prefix = `tandem_visitor_${site}=`;
  }

  get secret(): string | undefined {
    const entry = document.cookie.split("; ").find((cookie) => cookie.startsWith(this.prefix));
    return entry?.slice(this.prefix.length).match(/^[\da-f]{32}$/)?.[0];
  }

  /** Creates the cookie, or extends its life. */
  renew(): void {
    this.write(this.secret ?? randomId(), this.settings.keepDays);
  }

  remove(): void {
    if (this.secret) this.write("", 0);
  }

  private write(value: string, days: number): void {
    const { cookieDomain } = this.settings;
    const scope = `Path=/${cookieDomain ? `; Domain=${cookieDomain}` : ""}`;
    const secure = location.protocol === "https:" ? "; Secure" : "";
    // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is missing on sites without HTTPS
    document.cookie = `${this.prefix}${value}; Max-Age=${days * 86_400}; ${scope}; SameSite=Lax${secure}`;
  }
}
