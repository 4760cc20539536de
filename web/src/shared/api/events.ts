import { Store } from "../state";
import type * as Api from "./generated";
import { Heartbeat } from "./Heartbeat";
import { isDegraded } from "./outage";
import { Pushes } from "./pushes";
import { basePath } from "./request";
import { refreshSession } from "./session";
import { bearerToken } from "./sessionState";

export type CloudEvent = Omit<Api.CloudEvent, "data"> & { data?: Record<string, unknown> };

/** A frame from the server. After `ready` and `reset`, load everything again. */
export type ServerEvent =
  | Exclude<Api.TabServerFrame, { type: "ping" | "event" | "read" | "queues" | "workbins" }>
  | { type: "event"; event: CloudEvent; message?: Api.Message }
  | { type: "read"; conversation: string; marks?: Api.ReadMarks }
  | { type: "queues"; items: Api.AgentQueue[] }
  | { type: "workbins"; items?: { id: string; name: string; takeable: number }[] };

/** `reconnecting`: the socket is lost. `offline`: the socket is open, but the server reaches no routing node. */
export type ConnectionState = "connecting" | "live" | "reconnecting" | "offline";

export const connectionState = new Store<ConnectionState>("connecting");

/** The server pings every 10 s, so this much silence means that the connection is dead. */
const silenceLimitMs = 25_000;
const firstDelayMs = 250;
const maxDelayMs = 5000;
const typingIntervalMs = 2000;
const maxWatched = 100;
const maxFollowed = 10;
const sessionEndedCode = 4401;

/** The tab's WebSocket. The shell starts and stops it; it reconnects by itself. */
class EventStream {
  private readonly listeners = new Set<(event: ServerEvent) => void>();
  private socket: WebSocket | undefined;
  /** The silence timer while there is a socket, and the reconnection timer otherwise. */
  private timer: number | undefined;
  private readonly heartbeat = new Heartbeat(() => this.send({ type: "pong" }));
  readonly pushes = new Pushes((frame) => this.send(frame));
  private failures = 0;
  /** `ready` does not reset this, so a server that accepts and closes at once is not flooded. */
  private lossesSincePing = 0;
  /** The present socket's server reports an outage before `ready`. */
  private hasOutage = false;
  private watched: string[] = [];
  private readonly followers = new Set<{ conversation: string }>();
  private lastTypingAt = 0;

  constructor() {
    // Reconnecting with the new token would withdraw the agent's ringing offers.
    bearerToken.subscribe(() => this.sendToken());
  }

  start(): void {
    window.addEventListener("online", this.reconnectNow);
    this.connect();
  }

  stop(): void {
    window.removeEventListener("online", this.reconnectNow);
    this.disconnect();
    this.failures = 0;
    this.lossesSincePing = 0;
    connectionState.set("connecting");
    isDegraded.set(false);
  }

  /** Skips the rest of the back-off delay. */
  readonly reconnectNow = (): void => {
    if (connectionState.get() === "reconnecting") this.connect();
  };

  /** Calls `listener` with every frame until the returned function is called. */
  subscribe(listener: (event: ServerEvent) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Replaces the set of conversations whose events this tab receives. The set survives reconnections. */
  watch(conversations: readonly string[]): void {
    const next = [...new Set(conversations)].slice(0, maxWatched).sort();
    if (next.join() === this.watched.join()) return;
    this.watched = next;
    this.renewWatches();
  }

  /** Asks again for the watched conversations, including those that the server refused. */
  renewWatches(): void {
    this.send({ type: "watch", conversations: this.watched });
  }

  /**
   * Requests `changed` frames for a conversation that the user only reads, until the returned function is called.
   * The first one arrives at once, and another after each reconnection.
   */
  follow(conversation: string): () => void {
    const follower = { conversation };
    this.followers.add(follower);
    this.sendFollowed();
    return () => {
      this.followers.delete(follower);
      this.sendFollowed();
    };
  }

  /** Reports that the user is typing. It may be called for every key: it sends at most one frame in 2 s. */
  typing(conversation: string): void {
    if (Date.now() - this.lastTypingAt < typingIntervalMs) return;
    this.lastTypingAt = Date.now();
    this.send({ type: "typing", conversation });
  }

  /** Sends a read mark, or returns false if the socket cannot take it. */
  markRead(conversation: string, number: number): boolean {
    const isPossible = this.pushes.has(`conversation/${conversation}`);
    if (isPossible) this.send({ type: "read", conversation, number });
    return isPossible;
  }

  private connect(): void {
    this.disconnect();
    this.hasOutage = false;
    const query = bearerToken.get() ? "?credentials=token" : "";
    const socket = new WebSocket(`${location.origin.replace(/^http/, "ws")}${basePath}/session/events${query}`);
    socket.onopen = () => {
      this.sendToken();
      this.send({ type: "push" });
      if (this.watched.length > 0) this.renewWatches();
      if (this.followers.size > 0) this.sendFollowed();
    };
    socket.onmessage = (message: MessageEvent<string>) => this.receive(JSON.parse(message.data));
    socket.onclose = ({ code }) => {
      if (code === sessionEndedCode) {
        if (this.failures > 0) checkSession();
        // A change of password in another tab closes the socket before the new cookie arrives, so pause and try again.
        else this.failures = 2;
      }
      this.scheduleReconnection();
    };
    this.socket = socket;
    this.heartbeat.start();
    this.expectFrame();
  }

  private disconnect(): void {
    this.heartbeat.stop();
    this.pushes.setAvailable([]);
    clearTimeout(this.timer);
    if (!this.socket) return;
    this.socket.onopen = this.socket.onmessage = this.socket.onclose = null;
    this.socket.close();
    this.socket = undefined;
  }

  private receive(frame: ServerEvent | { type: "ping" }): void {
    this.expectFrame();
    if (frame.type === "ping") {
      this.lossesSincePing = 0;
      this.heartbeat.answerPing();
      return;
    }
    if (frame.type === "degraded" || frame.type === "recovered") this.hasOutage = frame.type === "degraded";
    if (["degraded", "recovered", "ready"].includes(frame.type)) isDegraded.set(this.hasOutage);
    if (frame.type === "state") this.pushes.receive(frame);
    if (frame.type === "pushing") this.pushes.setAvailable(["agent"]);
    if (frame.type === "watching" && this.pushes.has("agent")) {
      this.pushes.setAvailable(["agent", ...frame.conversations.map((id) => `conversation/${id}`)]);
    }
    if (frame.type === "offline") connectionState.set("offline");
    if (frame.type === "ready") {
      if (this.failures > 0) checkSession();
      this.failures = 0;
      connectionState.set("live");
    }
    for (const listener of [...this.listeners]) listener(frame);
  }

  private sendFollowed(): void {
    const ids = new Set([...this.followers].map(({ conversation }) => conversation));
    this.send({ type: "follow", conversations: [...ids].slice(-maxFollowed) });
  }

  private sendToken(): void {
    const token = bearerToken.get();
    if (token) this.send({ type: "token", token });
  }

  private send(frame: Api.TabClientFrame): void {
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(frame));
  }

  private expectFrame(): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.scheduleReconnection(), silenceLimitMs);
  }

  private scheduleReconnection(): void {
    this.disconnect();
    connectionState.set("reconnecting");
    const delay = Math.min(firstDelayMs * 2 ** Math.max(this.failures, this.lossesSincePing), maxDelayMs);
    if (this.failures === 0) this.lossesSincePing++;
    this.failures++;
    // A browser hides the status of a refused handshake, so an ended session looks like a lost connection.
    if (this.failures % 4 === 2) checkSession();
    this.timer = window.setTimeout(() => this.connect(), delay * (0.5 + Math.random() / 2));
  }
}

/** Leads to sign-in if the session has ended. Any other failure needs no handling here: the connection banner already reports it. */
function checkSession(): void {
  refreshSession().catch(() => undefined);
}

export const events = new EventStream();
