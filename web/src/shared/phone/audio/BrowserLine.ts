import { api, errorMessage } from "../../api";
import { SavedValues, Store } from "../../state";
import { t } from "../texts";
import { microphoneProblem, openMicrophone } from "./microphone";
import { AudioBlocked, openPeer } from "./peer";
import { routeTo } from "./speaker";
import { TabLock } from "./TabLock";

export interface LineState {
  /** `elsewhere`: another tab or browser has taken the phone. `failed`: the microphone cannot be opened. */
  status: "off" | "connecting" | "on" | "elsewhere" | "failed";
  problem?: string;
}

export interface LineSettings {
  isOn?: boolean;
  microphone?: string;
  speaker?: string;
}

const retryDelaysMs = [500, 1000, 2000, 5000, 15_000];
/** An interruption often ends by itself. The server drops a connection after 6 s without audio. */
const interruptionMs = 2000;

/** The browser's audio connection to the phone system. It stays open between calls, and restores itself. */
export class BrowserLine {
  readonly state = new Store<LineState>({ status: "off" });
  readonly settings: Store<LineSettings>;
  /** The server's id of this tab's latest connection. */
  connection: string | undefined;
  peer: RTCPeerConnection | undefined;

  private readonly saved: SavedValues<LineSettings>;
  private readonly lock: TabLock;
  private readonly speaker = new Audio();
  private microphone: MediaStreamTrack | undefined;
  private isSending = false;
  /** Changes when the line closes, so that work in flight can tell that it is obsolete. */
  private generation = 0;
  private isBusy = false;
  private failures = 0;
  private timer: number | undefined;

  /** @param reload Reads the user's phone from the server, and passes its connection to `follow`. */
  constructor(
    user: string,
    private readonly reload: () => void,
  ) {
    this.saved = new SavedValues(user, "phone");
    this.settings = new Store(this.readSettings());
    this.lock = new TabLock(
      `tandem.phone/${user}`,
      (hasWaited) => (hasWaited && !this.readSettings().isOn ? this.turnOff() : this.open()),
      () => this.close({ status: "elsewhere" }),
    );
  }

  /** Turns the line on if the user has left it on. */
  restore(): void {
    if (this.settings.get().isOn) this.turnOn(false);
  }

  turnOn(takesFromOtherTabs = true): void {
    this.save({ isOn: true });
    this.close({ status: "connecting" });
    this.lock.acquire(takesFromOtherTabs);
  }

  turnOff(): void {
    this.save({ isOn: false });
    this.disconnect();
    this.stop();
  }

  /** Ends the audio without telling the server, and keeps the settings. */
  stop(): void {
    this.lock.release();
    this.close({ status: "off" });
  }

  /** If this request fails, the server notices the missing audio. */
  disconnect(): void {
    const id = this.connection;
    if (id) api.delete("/phone/connections/{id}", { path: { id }, keepalive: true }).catch(() => undefined);
  }

  /** A track that is not enabled sends silence, which keeps the connection alive. */
  setSending(isSending: boolean): void {
    this.isSending = isSending;
    if (this.microphone) this.microphone.enabled = isSending;
  }

  chooseMicrophone(microphone: string): void {
    this.save({ microphone });
    if (this.microphone) this.replaceMicrophone();
  }

  chooseSpeaker(speaker: string): void {
    this.save({ speaker });
    routeTo(this.speaker, speaker);
  }

  /** Takes in the connection that the server lists. `known` was this tab's when the request began. */
  follow(listed: string | null | undefined, known: string | undefined): void {
    if (!this.microphone || this.isBusy || known !== this.connection) return;
    if (listed && known && listed !== known) this.close({ status: "elsewhere" });
    else if (listed && this.peer?.connectionState === "connected") this.state.set({ status: "on" });
    else if (this.timer === undefined) this.connect(this.microphone);
  }

  private async open(): Promise<void> {
    this.close({ status: "connecting" });
    const microphone = await this.replaceMicrophone();
    if (microphone) await this.connect(microphone);
  }

  private async replaceMicrophone(): Promise<MediaStreamTrack | undefined> {
    const { generation } = this;
    try {
      const track = await openMicrophone(this.settings.get().microphone);
      if (generation !== this.generation) return void track.stop();
      this.microphone?.stop();
      this.microphone = track;
      track.enabled = this.isSending;
      track.onended = () => this.replaceMicrophone();
      await this.peer?.getSenders()[0]?.replaceTrack(track);
      return track;
    } catch (error) {
      if (generation !== this.generation) return undefined;
      this.disconnect();
      this.close({ status: "failed", problem: t(`microphone.${microphoneProblem(error)}`) });
      return undefined;
    }
  }

  /** The earlier connection stays until the new one works: it may still carry a call while the server restarts. */
  private async connect(microphone: MediaStreamTrack): Promise<void> {
    const { generation } = this;
    const isCurrent = () => generation === this.generation;
    this.isBusy = true;
    this.state.set({ ...this.state.get(), status: "connecting" });
    try {
      const peer = await openPeer(microphone, this.speaker, async (offer) => {
        if (!isCurrent()) throw new AudioBlocked();
        const { id, sdp } = await api.post("/phone/connections", { body: { sdp: offer } });
        if (isCurrent()) this.connection = id;
        return sdp;
      });
      if (isCurrent()) this.adopt(peer);
      else peer.close();
    } catch (error) {
      if (!isCurrent()) return;
      // A connection without audio would keep the user's desk phone from ringing.
      if (error instanceof AudioBlocked) this.disconnect();
      this.state.set({
        status: "connecting",
        problem: error instanceof AudioBlocked ? t("blocked") : errorMessage(error),
      });
      this.reloadAfter(retryDelaysMs[this.failures++] ?? Math.max(...retryDelaysMs));
    } finally {
      if (isCurrent()) this.isBusy = false;
    }
  }

  private adopt(peer: RTCPeerConnection): void {
    this.peer?.close();
    this.peer = peer;
    this.failures = 0;
    // The user can have chosen another microphone while the connection was made.
    peer.getSenders()[0]?.replaceTrack(this.microphone ?? null);
    peer.onconnectionstatechange = () => {
      const isUp = peer.connectionState === "connected";
      this.state.set({ status: isUp ? "on" : "connecting" });
      if (!isUp) this.reloadAfter(interruptionMs);
    };
    routeTo(this.speaker, this.settings.get().speaker);
    this.state.set({ status: "on" });
    this.reload();
  }

  private reloadAfter(delayMs: number): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => {
      this.timer = undefined;
      this.reload();
    }, delayMs);
  }

  private close(state: LineState): void {
    this.generation++;
    clearTimeout(this.timer);
    this.peer?.close();
    this.microphone?.stop();
    this.peer = this.microphone = this.connection = this.timer = undefined;
    this.isBusy = false;
    this.failures = 0;
    this.state.set(state);
  }

  private readSettings(): LineSettings {
    return this.saved.readAll().get("settings") ?? {};
  }

  private save(change: LineSettings): void {
    this.settings.set({ ...this.settings.get(), ...change });
    this.saved.write("settings", this.settings.get());
  }
}
