import { audioContext, playNotes } from "../../ui";
import { deviceNamed } from "./microphone";

type RoutableAudio = HTMLAudioElement & { setSinkId?: (device: string) => Promise<void> };

export const ringNotes = [880, 1109, 880, 1109, 880, 1109];
const ringMs = 1500;

/** Safari and the browsers of phones always use the system's speaker. */
export const canChooseSpeaker = "setSinkId" in HTMLMediaElement.prototype;

/** Uses the named speaker, or the default one if that is not plugged in. */
export async function routeTo(element: RoutableAudio, name?: string): Promise<void> {
  const id = await deviceNamed("audiooutput", name);
  await element.setSinkId?.(id ?? "").catch(() => (id ? routeTo(element) : undefined));
}

export async function testSpeaker(device: string | undefined): Promise<void> {
  const output = audioContext().createMediaStreamDestination();
  const element = new Audio();
  element.srcObject = output.stream;
  await routeTo(element, device);
  playNotes(ringNotes, output);
  setTimeout(() => element.pause(), ringMs);
  await element.play();
}
