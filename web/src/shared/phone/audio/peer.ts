// The WebRTC connection to the phone system. The demo shop uses this file too, so it imports nothing.

const gatheringMs = 1500;
const connectingMs = 10_000;

/** The offer was answered, but no packets got through. */
export class AudioBlocked extends Error {}

/**
 * Connects a microphone and a speaker, and resolves once audio can flow.
 * @param exchange Sends the complete SDP offer, and returns the answer.
 */
export async function openPeer(
  microphone: MediaStreamTrack,
  speaker: HTMLAudioElement,
  exchange: (offer: string) => Promise<string>,
): Promise<RTCPeerConnection> {
  const peer = new RTCPeerConnection();
  try {
    const { receiver } = peer.addTransceiver(microphone);
    await peer.setLocalDescription();
    // The phone system learns the browser's address from its packets, so a slow interface need not be awaited.
    await waitFor(peer, "icegatheringstatechange", () => peer.iceGatheringState === "complete", gatheringMs);
    await peer.setRemoteDescription({ type: "answer", sdp: await exchange(peer.localDescription?.sdp ?? "") });
    await waitFor(peer, "connectionstatechange", () => /^(connected|failed)$/.test(peer.connectionState), connectingMs);
    if (peer.connectionState !== "connected") throw new AudioBlocked();
    speaker.srcObject = new MediaStream([receiver.track]);
    // Browsers let a page play while its microphone is open, so this fails only if the stream was replaced.
    speaker.play().catch(() => undefined);
    return peer;
  } catch (error) {
    peer.close();
    throw error;
  }
}

function waitFor(peer: RTCPeerConnection, event: string, isDone: () => boolean, limitMs: number): Promise<void> {
  return new Promise((resolve) => {
    const check = () => isDone() && resolve();
    peer.addEventListener(event, check);
    setTimeout(resolve, limitMs);
    check();
  });
}
