import { microphoneProblem } from "../../../../shared/phone";
import { t } from "../texts";

/** The three things that a peer can send, in the order of a connection's transceivers. */
export const sources = ["microphone", "camera", "screen"] as const;
export type Source = (typeof sources)[number];
export type Tracks = Partial<Record<Source, MediaStreamTrack>>;

/** The browsers of phones cannot share a screen. */
export const canShareScreen = !!navigator.mediaDevices?.getDisplayMedia;

const features = { microphone: "microphone", camera: "camera", screen: "display-capture" };

function request(source: Source): Promise<MediaStream> {
  const { mediaDevices } = navigator;
  if (source === "screen") return mediaDevices.getDisplayMedia({ video: { frameRate: 10 } });
  // The picture is small, because it is encoded once for each peer.
  const video = { width: 640, height: 360, facingMode: "user" };
  return mediaDevices.getUserMedia(source === "camera" ? { video } : { audio: true });
}

export async function openDevice(source: Source): Promise<MediaStreamTrack | undefined> {
  return (await request(source)).getTracks()[0];
}

/** Returns the reason why `openDevice` has failed, unless the user has only closed the list of screens. */
export function describeFailure(source: Source, error: unknown): string | undefined {
  const problem = microphoneProblem(error, features[source]);
  if (source === "screen" && problem === "refused" && !/system/i.test((error as Error).message)) return undefined;
  return t(`problem.${problem}`, { device: t(`device.${source}`) });
}
