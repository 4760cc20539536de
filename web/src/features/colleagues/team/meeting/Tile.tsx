import fullScreenIcon from "icons/arrows-fullscreen.svg";
import mutedIcon from "icons/mic-mute-fill.svg";
import { useEffect, useRef } from "react";
import { Avatar, Button, Icon, toastError } from "../../../../shared/ui";
import { t } from "../texts";

interface TileProps {
  kind: "own" | "camera" | "screen";
  label: string;
  /** Without a track, the tile shows the initials of `name`. */
  track?: MediaStreamTrack;
  name?: string;
  isMuted?: boolean;
  status?: string;
}

export function Tile({ kind, label, track, name, isMuted, status }: TileProps) {
  const video = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    if (video.current && track) video.current.srcObject = new MediaStream([track]);
  }, [track]);
  return (
    <figure className="team-tile" data-kind={kind} aria-label={label}>
      {track ? <video ref={video} autoPlay muted playsInline /> : <Avatar name={name} size="large" />}
      <figcaption className="row">
        {isMuted && (
          <span className="row" role="img" aria-label={t("muted")}>
            <Icon icon={mutedIcon} size={12} />
          </span>
        )}
        <span className="truncate">{status ? `${label} · ${status}` : label}</span>
      </figcaption>
      {kind === "screen" && document.fullscreenEnabled && (
        <Button
          size="small"
          icon={fullScreenIcon}
          aria-label={t("fullScreen")}
          data-square
          onClick={() => video.current?.requestFullscreen().catch(toastError)}
        />
      )}
    </figure>
  );
}
