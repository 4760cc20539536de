import { Store } from "../../../../shared/state";
import { isRefusal, pauseBeforeRetry } from "../state/refusal";
import { type Source, sources, type Tracks } from "./devices";

const connectTimeoutMs = 30_000;

interface Signal {
  description?: RTCSessionDescriptionInit;
  candidate?: RTCIceCandidateInit;
  /** The sources that the peer has turned on. */
  sending?: Source[];
  /** Requests an offer that restarts ICE. */
  restart?: true;
}

/** The content of one request. A repeated request has the same number. */
interface Batch {
  number: number;
  signals: Signal[];
}

export interface LinkState {
  status: "connecting" | "connected" | "failed";
  tracks: Tracks;
  sending?: Source[];
}

/**
 * The WebRTC connection to one other peer. It has a transceiver for each source from the start, so turning a source on
 * needs no new offer. Only one side makes offers, so they never collide: after the rollback of "perfect negotiation",
 * Chromium stops showing the other side's video.
 */
export class PeerLink {
  readonly state = new Store<LinkState>({ status: "connecting", tracks: {} });
  private readonly connection: RTCPeerConnection;
  private readonly speaker = new Audio();
  private own: Tracks = {};
  private unsent: Signal[] = [];
  private isPosting = false;
  private posted = 0;
  private received = 0;
  private receiving = Promise.resolve();
  private timer: number | undefined;

  constructor(
    readonly id: string,
    readonly name: string,
    private readonly isOfferer: boolean,
    iceServers: RTCIceServer[],
    private readonly post: (content: string) => Promise<unknown>,
  ) {
    const connection = new RTCPeerConnection({ iceServers, bundlePolicy: "max-bundle" });
    this.connection = connection;
    if (isOfferer)
      connection.onnegotiationneeded = () => this.describe().catch(() => this.change({ status: "failed" }));
    connection.onicecandidate = ({ candidate }) => candidate && this.send({ candidate: candidate.toJSON() });
    connection.onconnectionstatechange = () => this.followConnection();
    connection.ontrack = ({ track, transceiver }) =>
      this.adopt(track, connection.getTransceivers().indexOf(transceiver));
    // The other side gets its transceivers from the first offer.
    if (isOfferer) for (const source of sources) connection.addTransceiver(source === "microphone" ? "audio" : "video");
    this.followConnection();
  }

  setTracks(tracks: Tracks): void {
    this.own = tracks;
    this.attachTracks();
    this.send({ sending: sources.filter((source) => tracks[source]) });
  }

  receive(content: string): void {
    this.receiving = this.receiving
      .then(async () => {
        const { number, signals }: Batch = JSON.parse(content);
        if (number <= this.received) return;
        this.received = number;
        for (const signal of signals) await this.apply(signal);
      })
      .catch(() => this.change({ status: "failed" }));
  }

  close(): void {
    clearTimeout(this.timer);
    this.connection.close();
    this.speaker.srcObject = null;
  }

  private async describe(): Promise<void> {
    await this.connection.setLocalDescription();
    this.send({ description: this.connection.localDescription?.toJSON() });
  }

  private async apply({ description, candidate, sending, restart }: Signal): Promise<void> {
    const { connection } = this;
    if (sending) this.change({ sending });
    if (restart) connection.restartIce();
    // A candidate from before a restart can fail, and the others suffice.
    if (candidate) await connection.addIceCandidate(candidate).catch(() => undefined);
    if (!description) return;
    await connection.setRemoteDescription(description);
    if (this.isOfferer) return;
    this.attachTracks();
    await this.describe();
  }

  private attachTracks(): void {
    for (const [index, source] of sources.entries()) {
      const transceiver = this.connection.getTransceivers()[index];
      if (!transceiver) continue;
      transceiver.direction = "sendrecv";
      transceiver.sender.replaceTrack(this.own[source] ?? null).catch(() => this.change({ status: "failed" }));
    }
  }

  private adopt(track: MediaStreamTrack, index: number): void {
    const source = sources[index];
    if (source) this.change({ tracks: { ...this.state.get().tracks, [source]: track } });
    if (source !== "microphone") return;
    // Played here and not by a tile, so that the sound continues while the user changes pages.
    this.speaker.autoplay = true;
    this.speaker.srcObject = new MediaStream([track]);
  }

  private followConnection(): void {
    const { connectionState } = this.connection;
    if (connectionState === "failed") {
      if (this.isOfferer) this.connection.restartIce();
      else this.send({ restart: true });
    }
    if (connectionState === "connected") {
      clearTimeout(this.timer);
      this.timer = undefined;
      this.change({ status: "connected" });
    } else if (this.timer === undefined) {
      this.timer = window.setTimeout(() => this.change({ status: "failed" }), connectTimeoutMs);
      this.change({ status: "connecting" });
    }
  }

  /** Posts signals in order. Those that arise during a request share the next one. */
  private async send(signal: Signal): Promise<void> {
    this.unsent.push(signal);
    if (this.isPosting) return;
    this.isPosting = true;
    while (this.unsent.length > 0) await this.deliver({ number: ++this.posted, signals: this.unsent.splice(0) });
    this.isPosting = false;
  }

  private async deliver(batch: Batch): Promise<void> {
    while (this.connection.signalingState !== "closed") {
      try {
        await this.post(JSON.stringify(batch));
        return;
      } catch (error) {
        if (isRefusal(error)) return;
        await pauseBeforeRetry();
      }
    }
  }

  private change(fields: Partial<LinkState>): void {
    this.state.set({ ...this.state.get(), ...fields });
  }
}
