import { api, errorMessage } from "../../api";
import { SavedValues, Store } from "../../state";
import { t } from "../texts";
import { measureCall } from "./CallMeter";
import { microphoneProblem, openMicrophone } from "./microphone";
import { AudioBlocked, openPeer, type Relay } from "./peer";
import { sampleOf } from "./quality";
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
  /** Whether the last connection went through a relay server. The next one then does not try without. */
  needsRelay?: boolean;
}

const retryDelaysMs = [500, 1000, 2000, 5000, 15_000];
/** An interruption often ends by itself. The server drops a connection after 6 s without audio. */
const interruptionMs = 2000;
/** With relay servers to fall back on, a direct connection gets this long. */
const directMs = 3000;
const earlierLimit = 20;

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
  private relays: readonly Relay[] = [];
  /** The connections that are older than this tab's. The server lists one if it has lost a newer one. */
  private earlier: string[] = [];
  /** Whether a request to connect got no response, so that the server may list a connection that nobody has. */
  private isInDoubt = false;
  private call: string | undefined;
  private measuring: AbortController | undefined;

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

  /** Sets the call whose audio the line carries, and whose quality it reports. */
  setCall(call: string | undefined): void {
    if (call === this.call) return;
    this.call = call;
    this.measure();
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
    if (!known) this.noteEarlier(listed);
    if (!this.microphone || this.isBusy || known !== this.connection) return;
    const isOwn = !!listed && listed === known;
    if (listed && known && !isOwn && !this.isInDoubt && !this.earlier.includes(listed)) {
      this.noteEarlier(listed);
      this.close({ status: "elsewhere" });
    } else if (isOwn && this.peer?.connectionState === "connected") this.state.set({ status: "on" });
    else if (this.timer === undefined) this.connect(this.microphone);
  }

  private noteEarlier(connection: string | null | undefined): void {
    if (connection && !this.earlier.includes(connection)) {
      this.earlier = [...this.earlier, connection].slice(-earlierLimit);
    }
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
      const peer = await this.findPath(microphone, isCurrent);
      if (isCurrent()) this.adopt(peer);
      else peer.close();
    } catch (error) {
      if (!isCurrent()) return;
      // A connection without audio would keep the user's desk phone from ringing.
      if (error instanceof AudioBlocked) this.disconnect();
      this.state.set({
        status: "connecting",
        problem: error instanceof AudioBlocked ? t(`audio.${error.problem}`) : errorMessage(error),
      });
      this.reloadAfter(retryDelaysMs[this.failures++] ?? Math.max(...retryDelaysMs));
    } finally {
      if (isCurrent()) this.isBusy = false;
    }
  }

  /** Connects directly if that works, so that only those who need a relay server use or wait for one. */
  private async findPath(microphone: MediaStreamTrack, isCurrent: () => boolean): Promise<RTCPeerConnection> {
    // Each connection gets new credentials. Earlier ones serve if the request fails.
    const listed = await api.get("/phone/relay-servers").catch(() => undefined);
    this.relays = listed?.items ?? this.relays;
    const exchange = async (offer: string) => {
      if (!isCurrent()) throw new DOMException("The line was closed", "AbortError");
      this.isInDoubt = true;
      const { id, sdp } = await api.post("/phone/connections", { body: { sdp: offer } });
      if (!isCurrent()) return sdp;
      this.noteEarlier(this.connection);
      this.connection = id;
      this.isInDoubt = false;
      return sdp;
    };
    if (this.relays.length === 0) return openPeer(microphone, this.speaker, exchange, []);
    if (!this.settings.get().needsRelay) {
      try {
        return await openPeer(microphone, this.speaker, exchange, [], directMs);
      } catch (error) {
        if (!(error instanceof AudioBlocked)) throw error;
      }
    }
    const peer = await openPeer(microphone, this.speaker, exchange, this.relays);
    const report = await peer.getStats().catch(() => undefined);
    if (report && isCurrent()) this.save({ needsRelay: sampleOf(report).isRelayed });
    return peer;
  }

  private measure(): void {
    this.measuring?.abort();
    const { peer, call, connection } = this;
    if (!peer || !call || !connection) return;
    this.measuring = new AbortController();
    const { signal } = this.measuring;
    measureCall(
      peer,
      signal,
      (measured) =>
        api.put("/phone/calls/{id}/quality", { path: { id: call }, body: { connection, ...measured }, signal }),
      async () => (await api.get("/phone/connections/{id}/packets", { path: { id: connection }, signal })).count,
    ).catch(() => undefined); // A connection that is closed meanwhile has no statistics.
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
      if (isUp) this.replaceIfSilent(peer).catch(() => undefined);
      else this.reloadAfter(interruptionMs);
    };
    routeTo(this.speaker, this.settings.get().speaker);
    this.measure();
    this.state.set({ status: "on" });
    this.reload();
  }

  /** The browser can end an interruption on another path, over which the phone system sends it no audio. */
  private async replaceIfSilent(peer: RTCPeerConnection): Promise<void> {
    const received = async () => sampleOf(await peer.getStats()).received;
    const before = await received();
    await new Promise((resolve) => setTimeout(resolve, interruptionMs));
    const isSilent = (await received()) === before;
    if (isSilent && peer === this.peer && this.microphone && !this.isBusy) await this.connect(this.microphone);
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
    this.noteEarlier(this.connection);
    this.peer = this.microphone = this.connection = this.timer = undefined;
    this.isBusy = this.isInDoubt = false;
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
