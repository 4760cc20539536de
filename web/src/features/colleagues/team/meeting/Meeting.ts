import { api, errorMessage, events, hasStatus, randomId } from "../../../../shared/api";
import type { TeamMeeting } from "../../../../shared/api/generated";
import { reloader, Store } from "../../../../shared/state";
import { type Tone, toast } from "../../../../shared/ui";
import { isRefusal } from "../state/refusal";
import { t } from "../texts";
import { describeFailure, openDevice, type Source, type Tracks } from "./devices";
import { PeerLink } from "./PeerLink";

const route = "/team-chats/{id}/meeting/{peer}";
const stayIntervalMs = 20_000;

interface MeetingState {
  hasJoined: boolean;
  tracks: Tracks;
  links: readonly PeerLink[];
  /** The reasons why devices could not be opened. */
  problems: Partial<Record<Source, string>>;
}

/** This tab's part in a chat's video call: its devices, and a connection to every other peer. */
export class Meeting {
  readonly state = new Store<MeetingState>({ hasJoined: false, tracks: {}, links: [], problems: {} });
  private seat = { peer: randomId(), after: 0, resume: false };
  private readonly opening = new Set<Source>();
  private hadCompany = false;
  private hasLeft = false;
  private stopFollowing: (() => void) | undefined;

  private readonly stay = reloader(
    () => this.exchange(),
    (error) => {
      // Media needs no server, so a call outlasts an interruption.
      if (isRefusal(error) || !this.state.get().hasJoined) this.end(errorMessage(error), "danger");
    },
  );

  constructor(
    readonly chat: string,
    private readonly me: string,
    private readonly onEnd: () => void,
  ) {}

  async start(withCamera: boolean): Promise<void> {
    // The microphone comes first: until it is allowed, a browser hides its addresses from the other peers.
    await this.turnOn("microphone");
    if (this.hasLeft) return;
    const timer = setInterval(this.stay, stayIntervalMs);
    const unsubscribe = events.subscribe(({ type }) => {
      if (type === "teamMeeting" || type === "ready" || type === "reset") this.stay();
    });
    window.addEventListener("pagehide", this.leave);
    this.stopFollowing = () => {
      clearInterval(timer);
      unsubscribe();
      window.removeEventListener("pagehide", this.leave);
    };
    this.stay();
    if (withCamera) await this.turnOn("camera");
  }

  readonly leave = (): void => {
    if (this.hasLeft) return;
    this.hasLeft = true;
    this.stopFollowing?.();
    const { links, tracks } = this.state.get();
    for (const link of links) link.close();
    for (const track of Object.values(tracks)) track?.stop();
    this.vacate(this.seat.peer);
    this.onEnd();
  };

  toggle(source: Source): void {
    if (this.state.get().tracks[source]) this.setTrack(source, undefined);
    else this.turnOn(source);
  }

  /** Joins again as a new peer, so that all connections start afresh. */
  reconnect(): void {
    for (const link of this.state.get().links) link.close();
    this.change({ links: [] });
    this.seat = { peer: randomId(), after: 0, resume: false };
    this.stay();
  }

  dismissProblems(): void {
    this.change({ problems: {} });
  }

  private async turnOn(source: Source): Promise<void> {
    if (this.opening.has(source)) return;
    this.opening.add(source);
    let problem: string | undefined;
    try {
      const track = await openDevice(source);
      // The device was unplugged, or the user pressed the browser's own button to stop sharing.
      track?.addEventListener("ended", () => this.setTrack(source, undefined));
      if (this.hasLeft) track?.stop();
      else this.setTrack(source, track);
    } catch (error) {
      problem = describeFailure(source, error);
    }
    this.opening.delete(source);
    this.change({ problems: { ...this.state.get().problems, [source]: problem } });
  }

  private setTrack(source: Source, track: MediaStreamTrack | undefined): void {
    const { links, tracks: earlier } = this.state.get();
    earlier[source]?.stop();
    const tracks = { ...earlier, [source]: track };
    this.change({ tracks });
    for (const link of links) link.setTracks(tracks);
  }

  private async exchange(): Promise<void> {
    if (this.hasLeft) return;
    const { seat } = this;
    const { peer, ...body } = seat;
    try {
      const meeting = await api.put(route, { path: { id: this.chat, peer }, body });
      if (this.hasLeft) this.vacate(peer);
      else if (seat === this.seat) this.adopt(meeting);
    } catch (error) {
      if (!body.resume || !hasStatus(error, 409)) throw error;
      if (seat === this.seat) await this.handleLostSeat();
    }
  }

  /** The user has joined from another tab, or this one was silent for too long. */
  private async handleLostSeat(): Promise<void> {
    const { inMeeting } = await api.get("/team-chats/{id}", { path: { id: this.chat } });
    if (inMeeting.includes(this.me)) this.end(t("callMoved"));
    else if (inMeeting.length === 0) this.end(t("callEnded"));
    else this.reconnect();
  }

  private adopt({ peers, signals, iceServers }: TeamMeeting): void {
    const earlier = this.state.get().links;
    const links = peers
      .filter(({ id }) => id !== this.seat.peer)
      .map(({ id, name }) => earlier.find((link) => link.id === id) ?? this.connect(id, name, iceServers));
    for (const link of earlier) if (!links.includes(link)) link.close();
    this.change({ links, hasJoined: true });
    for (const { from, content } of signals) links.find(({ id }) => id === from)?.receive(content);
    Object.assign(this.seat, { after: signals.at(-1)?.number ?? this.seat.after, resume: true });
    if (links.length > 0) this.hadCompany = true;
    else if (this.hadCompany) this.end(t("callEnded"));
  }

  private connect(to: string, name: string, relays: TeamMeeting["iceServers"]): PeerLink {
    const path = { id: this.chat, peer: this.seat.peer };
    const iceServers = relays.map(({ urls, username, credential }) => ({
      urls,
      username: username ?? undefined,
      credential: credential ?? undefined,
    }));
    const post = (content: string) => api.post(`${route}/signals`, { path, body: { to, content } });
    const link = new PeerLink(to, name, path.peer < to, iceServers, post);
    link.setTracks(this.state.get().tracks);
    return link;
  }

  /** If this fails, the server drops the peer after its timeout. */
  private vacate(peer: string): void {
    api.delete(route, { path: { id: this.chat, peer }, keepalive: true }).catch(() => undefined);
  }

  private end(reason: string, tone: Tone = "neutral"): void {
    if (!this.hasLeft) toast(reason, tone);
    this.leave();
  }

  private change(fields: Partial<MeetingState>): void {
    this.state.set({ ...this.state.get(), ...fields });
  }
}
