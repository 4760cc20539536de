import fullScreenIcon from "icons/arrows-fullscreen.svg";
import { useEffect, useRef, useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { ScreenPart } from "../../../../shared/api/generated";
import type { Download, Playback } from "../../../../shared/recordings";
import { formatDuration, formatTime } from "../../../../shared/text";
import { ErrorState, IconButton, Spinner, toastError } from "../../../../shared/ui";
import { t } from "./texts";
import { screenAt } from "./timeline";

/** A playing video is moved when it is this many seconds off the audio. */
const tolerance = 0.4;

type Agents = Readonly<Record<string, string>> | undefined;

interface ScreensProps {
  conversation: string;
  screens: readonly ScreenPart[];
  agents: Agents;
  playback: Playback;
  /** The playback's time on the server's clock. */
  time: number;
}

const readVideo = (id: string, part: string, purpose: "play" | "download", signal?: AbortSignal) =>
  api.get("/conversations/{id}/screens/{part}/video", { path: { id, part }, query: { purpose }, signal });

const monitorName = ({ agent, monitor }: ScreenPart, agents: Agents) =>
  t("monitor", { agent: agents?.[agent] ?? agent, number: monitor });

export function screenDownloads(conversation: string, screens: readonly ScreenPart[], agents: Agents): Download[] {
  return screens.map((part, index) => ({
    label: t("screenFile", {
      monitor: monitorName(part, agents),
      time: formatTime(part.startedAt),
      length: formatDuration(part.seconds),
    }),
    fileName: `${conversation}-screen-${index + 1}.webm`,
    read: () => readVideo(conversation, part.id, "download"),
  }));
}

/** Each monitor of each agent, in step with the playback. */
export function Screens({ screens, ...shared }: ScreensProps) {
  const monitors = new Map<string, ScreenPart[]>();
  for (const part of screens) {
    const key = `${part.agent} ${part.monitor}`;
    monitors.set(key, [...(monitors.get(key) ?? []), part]);
  }
  return (
    <div className="quality-screens">
      {[...monitors].map(([key, parts]) => (
        <Monitor key={key} screens={parts} {...shared} />
      ))}
    </div>
  );
}

function Monitor({ conversation, screens, agents, playback, time }: ScreensProps) {
  const frame = useRef<HTMLDivElement>(null);
  // Reading a part is audited as playing it, so opening the page reads none.
  const [hasPlayed, setPlayed] = useState(false);
  if (playback.state === "playing" && !hasPlayed) setPlayed(true);
  const shown = screenAt(screens, time);
  const name = screens[0] && monitorName(screens[0], agents);
  return (
    <figure aria-label={name}>
      <div ref={frame} className="quality-screen">
        {hasPlayed && shown ? (
          <Video key={shown.part.id} conversation={conversation} playback={playback} {...shown} />
        ) : (
          <p className="muted">{t(hasPlayed ? "notRecorded" : "playToSee")}</p>
        )}
      </div>
      <figcaption className="row muted">
        <span className="truncate">{name}</span>
        <IconButton
          size="small"
          icon={fullScreenIcon}
          label={t("fullScreen")}
          onClick={() => frame.current?.requestFullscreen().catch(toastError)}
        />
      </figcaption>
    </figure>
  );
}

type VideoProps = Pick<ScreensProps, "conversation" | "playback"> & { part: ScreenPart; seconds: number };

function Video({ conversation, part, seconds, playback: { state, speed } }: VideoProps) {
  const element = useRef<HTMLVideoElement>(null);
  const [status, setStatus] = useState<"loading" | "ready" | "failed">("loading");
  const { data, error, reload } = useLoad((signal) => readVideo(conversation, part.id, "play", signal), []);
  useEffect(() => {
    if (!data || !element.current) return;
    const address = URL.createObjectURL(data);
    element.current.src = address;
    return () => URL.revokeObjectURL(address);
  }, [data]);
  useEffect(() => {
    const video = element.current;
    if (!video || status !== "ready") return;
    // A still screen yields no frames, so a video can end before its part does.
    const wanted = Math.min(seconds, video.duration);
    const runs = state === "playing" && wanted < video.duration;
    const isOff = Math.abs(video.currentTime - wanted) > (runs ? tolerance * speed : 0.05);
    if (isOff && !(runs && video.seeking)) video.currentTime = wanted;
    video.playbackRate = speed;
    // Playing an ended video would restart it. A pause rejects a pending start, which is no failure.
    if (runs && !video.ended) video.play().catch(() => undefined);
    else video.pause();
  }, [status, seconds, state, speed]);
  if (error !== undefined) return <ErrorState error={error} onRetry={reload} />;
  if (status === "failed") return <p className="muted">{t("unplayable")}</p>;
  return (
    <>
      {status === "loading" && <Spinner />}
      <video
        ref={element}
        muted
        playsInline
        onLoadedData={() => setStatus("ready")}
        onError={() => setStatus("failed")}
      />
    </>
  );
}
