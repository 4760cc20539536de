import { DesktopFrame } from "./DesktopFrame";
import { showFailure } from "./failures";
import { type Presence, PresenceLink } from "./PresenceLink";
import { chooseLanguage } from "./panelLanguage";
import { t } from "./texts";
import type { Adapter, Addresses, Crm, CrmRecord, Settings } from "./vendor";

interface Contact {
  recordId?: string | null;
  recordType?: string | null;
}

interface Conversation extends Contact {
  conversation: string;
  direction?: string;
}

/** Vendors put IDs into addresses and queries, where no other character is safe. */
const isName = (text: string) => /^[\w-]{1,64}$/.test(text);

/** A CRM's phone field is free text. The agent keys the extension once the call is answered. */
const extension = /[\s,;]*(x|ext\.?|extension)[\s:=]*\d+\s*$/i;

/** Connects the desktop with a CRM's page. It stores nothing: the server finds contacts and writes the log. */
export class Panel {
  private readonly desktop: DesktopFrame;
  private crm: Crm | undefined;
  private presence: PresenceLink | undefined;
  private isDialing = false;
  /** Counts the requests to show a customer, so that a slow search cannot cover a later one's record. */
  private lastPop = 0;

  constructor(private readonly settings: Settings) {
    this.desktop = new DesktopFrame(settings);
  }

  /** The desktop also opens if the CRM's script fails or hangs, so that the agent can work. */
  async start(adapter: Adapter, timeoutMs: number): Promise<void> {
    const { desktop, settings } = this;
    const connecting = adapter(settings, {
      dial: (number, record) => this.dial(number, record).catch(showFailure("notCalled")),
      changeStatus: (status) => this.presence?.crmChanged(status).catch(showFailure("notSetInTandem")),
      setCrmStatus: (status) => desktop.run("setCrmStatus", { connector: settings.connector, status }),
    });
    const timeout = new Promise<never>((_, reject) => setTimeout(reject, timeoutMs, new Error(t("crmSilent"))));
    try {
      this.crm = await Promise.race([connecting, timeout]);
      if (!this.crm) return;
    } catch (error) {
      showFailure("notConnected")(error);
    }
    if (settings.syncsPresence && this.crm?.presence) {
      this.presence = new PresenceLink(this.crm.presence, (presence) => desktop.run("setPresence", presence));
    }
    const notOpened = showFailure("notOpened");
    const notSet = showFailure("notSetInCrm");
    desktop.on("ready", ({ language }: { language: string }) => chooseLanguage([language]));
    desktop.on("offer", () => this.crm?.showPanel().catch(notOpened));
    desktop.on("screenPop", (about: Conversation) => this.open(about).catch(notOpened));
    desktop.on("contactUnknown", (about: Conversation) => this.search(about).catch(notOpened));
    desktop.on("presence", (presence: Presence) => this.presence?.tandemChanged(presence).catch(notSet));
    desktop.on("signedOut", () => this.presence?.tandemChanged(undefined));
    desktop.open();
  }

  /** Among several matches, the agent chooses in the desktop. */
  private async open({ recordId: id, recordType: type }: Contact): Promise<unknown> {
    this.lastPop++;
    if (!id) return this.crm?.showPanel();
    if (!isName(id) || (type && !isName(type))) throw new Error(t("invalidId"));
    return this.crm?.openRecord({ id, type });
  }

  private async search({ conversation, direction }: Conversation): Promise<unknown> {
    const pop = ++this.lastPop;
    // The agent has started it, usually on the record.
    if (direction === "outbound") return;
    const found = await this.desktop.run<Contact & Addresses & { hasMatches: boolean }>("findContact", {
      conversation,
      connector: this.settings.connector,
    });
    if (pop !== this.lastPop) return;
    if (found.recordId || found.hasMatches) return this.open(found);
    if (found.phone || found.email) return this.crm?.openNewRecord(found);
  }

  /** A double click makes one call. */
  private async dial(number: string, record?: CrmRecord): Promise<void> {
    if (this.isDialing) return;
    this.isDialing = true;
    try {
      // The call does not depend on a visible panel.
      await this.crm?.showPanel().catch(() => undefined);
      const { items } = await this.desktop.run<{ items: { id: string; mediaTypes: string[] }[] }>("getQueues");
      const queues = items.filter(({ mediaTypes }) => mediaTypes.includes("voice")).map(({ id }) => id);
      const queue = queues.find((id) => this.settings.queues.includes(id)) ?? queues[0];
      const { conversation } = await this.desktop.run<Partial<Conversation>>("dial", {
        number: number.replace(extension, ""),
        queue,
      });
      if (!conversation || !record || !isName(record.id)) return;
      await this.desktop
        .run("linkRecord", { conversation, recordId: record.id, recordType: record.type ?? undefined })
        .catch(showFailure("notLinked"));
    } finally {
      this.isDialing = false;
    }
  }
}
