import { useImageSource } from "./withToken";

/** A player for a voice message or video. It disappears if the browser cannot play the format. */
export function MediaContent({
  name,
  address,
  isVideo,
  onError,
}: {
  name: string;
  address: string;
  isVideo: boolean;
  onError: () => void;
}) {
  const Player = isVideo ? "video" : "audio";
  const source = useImageSource(address);
  return (
    <Player className="message-media" controls preload="metadata" src={source} aria-label={name} onError={onError} />
  );
}
