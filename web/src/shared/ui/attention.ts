// Sounds and browser notifications. Both are extras: a browser may refuse either, and the screen shows the same.

import { serviceWorker } from "./installation";

const noteSeconds = 0.14;
let shared: AudioContext | undefined;

/** Returns the page's audio context. It runs only after a click or a key press, or while the microphone is open. */
export function audioContext(): AudioContext {
  shared ??= new AudioContext();
  if (shared.state === "suspended") shared.resume().catch(() => undefined);
  return shared;
}

/** Browsers allow sounds and notifications only after a click or a key press, so call this from one. */
export function askForAttention(): void {
  audioContext();
  if ("Notification" in window && Notification.permission === "default") Notification.requestPermission();
}

/** Plays notes, given in hertz, one after the other. */
export function playNotes(notes: readonly number[], output?: AudioNode): void {
  // Before the first interaction with the page, a browser would queue the notes and play them all later.
  if (navigator.userActivation?.hasBeenActive === false && shared?.state !== "running") return;
  const audio = audioContext();
  for (const [index, frequency] of notes.entries()) {
    const start = audio.currentTime + index * noteSeconds;
    const end = start + 3 * noteSeconds;
    const tone = new OscillatorNode(audio, { frequency });
    const volume = new GainNode(audio, { gain: 0 });
    volume.gain.setValueAtTime(0, start).linearRampToValueAtTime(0.18, start + 0.01);
    volume.gain.exponentialRampToValueAtTime(0.001, end);
    tone.connect(volume).connect(output ?? audio.destination);
    tone.start(start);
    tone.stop(end);
  }
}

/** Shows a notification if the user is in another tab or window. Tabs that use the same `tag` share one. */
export function notify(tag: string, title: string, body: string, onClick?: () => void): { close(): void } | undefined {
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
    return notifyThroughWorker(tag, title, body, onClick);
  }
}

const clickHandlers = new Map<string, (() => void) | undefined>();

/** Phones allow notifications only from a service worker, which reports a click with the notification's tag. */
function notifyThroughWorker(tag: string, title: string, body: string, onClick?: () => void) {
  clickHandlers.set(tag, onClick);
  const shown = serviceWorker()
    .then(async (worker) => {
      navigator.serviceWorker.onmessage = ({ data }) => clickHandlers.get(data.clickedNotification)?.();
      await worker.showNotification(title, { body, tag, icon: "/assets/icon.png" });
      return worker.getNotifications({ tag });
    })
    .catch(() => []);
  return { close: () => void shown.then(([notification]) => notification?.close()) };
}
