// The demo shop uses this file too, so it imports nothing.

export type MicrophoneProblem = "insecure" | "forbiddenInFrame" | "refused" | "missing" | "unreadable";

/** Devices are remembered by name, because a browser can give them new ids on each visit. */
export async function deviceNamed(kind: MediaDeviceKind, name: string | undefined): Promise<string | undefined> {
  if (!name) return undefined;
  const devices = await navigator.mediaDevices.enumerateDevices();
  return devices.find((device) => device.kind === kind && device.label === name)?.deviceId;
}

async function openTrack(id?: string): Promise<MediaStreamTrack> {
  const audio = { echoCancellation: true, noiseSuppression: true, deviceId: id ? { exact: id } : undefined };
  const [track] = (await navigator.mediaDevices.getUserMedia({ audio })).getAudioTracks();
  if (!track) throw new DOMException("The stream has no audio", "NotFoundError");
  return track;
}

/** Opens the named microphone, or the default one if that is not plugged in. */
export async function openMicrophone(name?: string): Promise<MediaStreamTrack> {
  const known = await deviceNamed("audioinput", name);
  const track = await openTrack(known);
  // A browser shows the names only once the user has allowed a microphone.
  const revealed = known ? undefined : await deviceNamed("audioinput", name);
  if (!revealed) return track;
  track.stop();
  return openTrack(revealed);
}

/** Explains why `openMicrophone` has failed, or the device of another `feature` of the Permissions Policy. */
export function microphoneProblem(error: unknown, feature = "microphone"): MicrophoneProblem {
  if (!window.isSecureContext) return "insecure";
  const { name } = error as Error;
  if (name === "NotAllowedError" || name === "SecurityError") {
    const { featurePolicy } = document as { featurePolicy?: { allowsFeature(name: string): boolean } };
    return featurePolicy?.allowsFeature(feature) === false ? "forbiddenInFrame" : "refused";
  }
  return name === "NotFoundError" || name === "OverconstrainedError" ? "missing" : "unreadable";
}
