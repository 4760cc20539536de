import { Api, report } from "../../widget/api";
import {
  type CoBrowseHost,
  type CoBrowseScript,
  type Invitation,
  scriptKey,
  sharingKey,
} from "../../widget/coBrowseHost";
import { randomId } from "../../widget/logic/randomId";
import { ConsentDialog } from "./consentDialog";
import { Masking } from "./masking";
import type { SavedSharing } from "./protocol";
import { Sharing } from "./sharing";
import { texts } from "./texts";

interface Ticket {
  token: string;
}

/** The entry of cobrowse.js: asks for the customer's consent, and then shares the page. */
class CoBrowse implements CoBrowseScript {
  private readonly api: Api;
  private readonly masking: Masking;
  private readonly clientId = randomId();
  private sharing?: Sharing;
  private keyDialog?: ConsentDialog;
  private request?: { session: string; dialog: ConsentDialog };

  constructor(private readonly host: CoBrowseHost) {
    this.api = new Api(host.apiBase);
    this.masking = new Masking(host.passwords);
    window.addEventListener("pagehide", () => {
      this.sharing?.leave();
      this.sharing = undefined;
    });
  }

  invite({ session, agentName }: Invitation): void {
    if (session === this.request?.session) return;
    this.request?.dialog.close();
    this.request = undefined;
    if (!session) return;
    const answer = (accepted: boolean) => {
      const json = { session, accepted, clientId: this.clientId };
      return this.api.call<Ticket>("/cobrowse-request", { method: "PUT", token: this.host.token(), json });
    };
    let isDeclined = false;
    const dialog = new ConsentDialog(this.host, {
      title: texts.invitation(agentName ?? ""),
      needsKey: false,
      accept: async () => this.start({ ...(await answer(true)), isStopped: isDeclined }),
      decline: () => {
        isDeclined = true;
        answer(false).catch(report);
      },
    });
    this.request = { session, dialog };
  }

  askForKey(): void {
    if (this.keyDialog?.isOpen || this.sharing?.isActive) return;
    const path = `${this.host.deploymentPath}/cobrowse-keys`;
    const accept = async (key: string) => {
      const ticket = await this.api.call<Ticket>(path, { method: "POST", json: { key, clientId: this.clientId } });
      // The customer may have cancelled while the request was in flight.
      this.start({ ...ticket, isStopped: !dialog.isOpen });
    };
    const dialog: ConsentDialog = new ConsentDialog(this.host, { title: texts.keyTitle, needsKey: true, accept });
    this.keyDialog = dialog;
  }

  resume(): void {
    const saved = this.host.storage.get(sharingKey) as SavedSharing | undefined;
    if (this.sharing || !saved) return;
    if (saved.isInUse) this.host.storage.set(sharingKey, undefined);
    else this.start(saved);
  }

  stop(): void {
    this.resume();
    this.sharing?.stop();
  }

  private start(saved: SavedSharing): void {
    this.sharing?.leave();
    this.sharing = new Sharing(this.host, this.masking, saved);
  }
}

Reflect.set(window, scriptKey, (host: CoBrowseHost) => new CoBrowse(host));
