import { SavedValues, Store } from "../../state";

/** The notes of each sound, in hertz. */
const melodies = { offer: [659, 880, 1109], message: [784] };
const noteSeconds = 0.14;

/** Sounds and browser notifications. Both are extras: a browser may refuse either, and the screen shows the same. */
export class Alerts {
  readonly isMuted: Store<boolean>;
  private readonly saved: SavedValues<boolean>;
  private audio: AudioContext | undefined;

  constructor(me: string) {
    this.saved = new SavedValues(me, "setting");
    this.isMuted = new Store(this.saved.readAll().has("muted"));
    if (this.isMuted.get()) this.saved.write("muted", true);
  }

  setMuted(isMuted: boolean): void {
    this.isMuted.set(isMuted);
    if (isMuted) this.saved.write("muted", true);
    else this.saved.delete("muted");
    this.play("message");
  }

  /** Browsers allow both only after a click or a key press, so call this from one. */
  askPermission(): void {
    this.audioContext();
    if ("Notification" in window && Notification.permission === "default") Notification.requestPermission();
  }

  play(melody: keyof typeof melodies): void {
    // Before the first interaction with the page, a browser would queue the notes and play them all later.
    const audio = this.isMuted.get() || navigator.userActivation?.hasBeenActive === false ? null : this.audioContext();
    if (!audio) return;
    for (const [index, frequency] of melodies[melody].entries()) {
      const start = audio.currentTime + index * noteSeconds;
      const end = start + 3 * noteSeconds;
      const tone = new OscillatorNode(audio, { frequency });
      const volume = new GainNode(audio, { gain: 0 });
      volume.gain.setValueAtTime(0, start).linearRampToValueAtTime(0.18, start + 0.01);
      volume.gain.exponentialRampToValueAtTime(0.001, end);
      tone.connect(volume).connect(audio.destination);
      tone.start(start);
      tone.stop(end);
    }
  }

  /** Shows a notification if the agent is in another tab or window. Tabs that use the same `tag` share one. */
  notify(tag: string, title: string, body: string, onClick?: () => void): Notification | undefined {
    if (document.hasFocus() || !("Notification" in window) || Notification.permission !== "granted") return undefined;
    try {
      const notification = new Notification(title, { body, tag, silent: true });
      notification.onclick = () => {
        window.focus();
        notification.close();
        onClick?.();
      };
      return notification;
    } catch {
      // Chrome on Android allows notifications only from a service worker.
      return undefined;
    }
  }

  private audioContext(): AudioContext {
    this.audio ??= new AudioContext();
    if (this.audio.state === "suspended") this.audio.resume().catch(() => undefined);
    return this.audio;
  }
}
