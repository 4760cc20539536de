import { errorMessage, hasStatus } from "../../../../shared/api";
import { Store } from "../../../../shared/state";
import { toast } from "../../../../shared/ui";
import type { Demand } from "./demand";
import { PartUpload } from "./PartUpload";
import { t } from "./texts";

const capture = { displaySurface: "monitor", frameRate: { max: 5 }, width: { max: 1920 }, height: { max: 1200 } };
/** Key frames let the player seek. */
const encoding = {
  mimeType: "video/webm;codecs=vp8",
  videoBitsPerSecond: 800_000,
  videoKeyFrameIntervalDuration: 10_000,
};
const chunkMs = 4000;
/** About 30 MB: far below the server's limits, and quick for the player to read. */
const partMs = 300_000;
/** Recording stops while more than this waits to be sent. */
const bufferBytes = 64 << 20;
const restartMs = 3000;

export const canRecord = () =>
  !!navigator.mediaDevices?.getDisplayMedia && !!window.MediaRecorder?.isTypeSupported(encoding.mimeType);

interface RecorderState {
  /** The numbers of screens that are shared, and that are being recorded. */
  shared: number;
  recorded: number;
}

interface RunningPart {
  conversation: string;
  screen: MediaStream;
  stop: () => void;
}

/** Holds the shared screens, so that the browser asks only once, and records a part of each for each conversation. */
export class Recorder {
  readonly state = new Store<RecorderState>({ shared: 0, recorded: 0 });
  private screens: MediaStream[] = [];
  private demands: readonly Demand[] = [];
  private readonly running = new Set<RunningPart>();
  private readonly uploads = new Set<PartUpload>();
  private readonly closing = new AbortController();

  get hasUnsent(): boolean {
    return this.uploads.size > 0;
  }

  follow(demands: readonly Demand[]): void {
    this.demands = demands;
    this.update();
  }

  /** The browser allows this only after a click. */
  async share(): Promise<void> {
    const screen = await navigator.mediaDevices.getDisplayMedia({ video: capture }).catch(() => undefined);
    const track = screen?.getVideoTracks()[0];
    if (!screen || !track) return toast(t("notShared"), "danger");
    const { displaySurface = "monitor" } = track.getSettings() as { displaySurface?: string };
    if (displaySurface !== "monitor" || this.closing.signal.aborted) {
      track.stop();
      return toast(t("notMonitor"), "danger");
    }
    track.onended = () => this.update();
    this.screens.push(screen);
    this.update();
  }

  stopSharing(): void {
    for (const screen of this.screens) for (const track of screen.getTracks()) track.stop();
    this.update();
  }

  close(): void {
    this.closing.abort();
    this.stopSharing();
  }

  private update(): void {
    const screens = this.screens.filter((screen) => screen.getTracks().some(({ readyState }) => readyState === "live"));
    // Monitors are numbered by position, so the loss of one restarts the others.
    const hasLostScreen = screens.length < this.screens.length;
    this.screens = screens;
    const unsent = [...this.uploads].reduce((sum, upload) => sum + upload.unsentBytes, 0);
    // A screen shows all conversations, so a pause of one pauses all.
    const isHalted =
      unsent > bufferBytes / (this.running.size > 0 ? 1 : 2) || this.demands.some(({ isPaused }) => isPaused);
    const wanted = (isHalted ? [] : this.demands).flatMap(({ conversation, monitors }) =>
      screens.slice(0, monitors).map((screen) => ({ conversation, screen })),
    );
    const isLike = (a: (typeof wanted)[number]) => (b: typeof a) =>
      a.conversation === b.conversation && a.screen === b.screen;
    for (const part of this.running) if (hasLostScreen || !wanted.some(isLike(part))) part.stop();
    for (const each of wanted) if (![...this.running].some(isLike(each))) this.start(each.conversation, each.screen);
    this.state.set({ shared: screens.length, recorded: new Set([...this.running].map(({ screen }) => screen)).size });
  }

  private start(conversation: string, screen: MediaStream): void {
    const recorder = new MediaRecorder(screen, encoding);
    const upload = new PartUpload(conversation, this.screens.indexOf(screen) + 1, this.closing.signal);
    let length: number | undefined;
    const part: RunningPart = {
      conversation,
      screen,
      stop: () => {
        length ??= upload.ageMs;
        this.running.delete(part);
        if (recorder.state !== "inactive") recorder.stop();
      },
    };
    // The delay keeps a lasting fault from starting parts in a tight loop.
    const restartLater = () =>
      setTimeout(() => {
        part.stop();
        this.update();
      }, restartMs);
    recorder.ondataavailable = ({ data }) => {
      upload.add(data, length ?? upload.ageMs);
      if (upload.ageMs > partMs) part.stop();
      this.update();
    };
    recorder.onstop = () => upload.complete();
    recorder.onerror = restartLater;
    recorder.start(chunkMs);
    this.running.add(part);
    this.uploads.add(upload);
    upload.run().then(
      () => {
        this.uploads.delete(upload);
        this.update();
      },
      (error) => {
        this.uploads.delete(upload);
        restartLater();
        // A conflict means that the plan has just changed.
        if (!hasStatus(error, 409) && !this.closing.signal.aborted)
          toast(t("lost", { reason: errorMessage(error) }), "danger");
      },
    );
  }
}
