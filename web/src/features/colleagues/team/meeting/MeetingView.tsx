import cameraIcon from "icons/camera-video.svg";
import cameraOffIcon from "icons/camera-video-off.svg";
import chatIcon from "icons/chat-left-dots.svg";
import screenIcon from "icons/display.svg";
import microphoneIcon from "icons/mic.svg";
import mutedIcon from "icons/mic-mute.svg";
import leaveIcon from "icons/telephone-x-fill.svg";
import { type ReactNode, useEffect, useReducer } from "react";
import { useSession } from "../../../../shared/api";
import { navigate } from "../../../../shared/router";
import { useStore } from "../../../../shared/state";
import { formatList } from "../../../../shared/text";
import { Banner, Button, IconButton } from "../../../../shared/ui";
import { chatPath } from "../paths";
import { t } from "../texts";
import { canShareScreen, sources } from "./devices";
import type { Meeting } from "./Meeting";
import type { PeerLink } from "./PeerLink";
import { Tile } from "./Tile";
import "./Meeting.css";

const icons = {
  microphone: { on: microphoneIcon, off: mutedIcon },
  camera: { on: cameraIcon, off: cameraOffIcon },
  screen: { on: screenIcon, off: screenIcon },
};

/** The call in a corner, while the user is on another page than its chat. */
export function FloatingMeeting({ meeting }: { meeting: Meeting }) {
  return (
    <div className="team-floating ui-floating">
      <MeetingView meeting={meeting}>
        <IconButton icon={chatIcon} label={t("openChat")} onClick={() => navigate(chatPath(meeting.chat))} />
      </MeetingView>
    </div>
  );
}

export function MeetingView({ meeting, children }: { meeting: Meeting; children?: ReactNode }) {
  const { user } = useSession();
  const { hasJoined, tracks, links, problems } = useStore(meeting.state);
  const peers = usePeers(links);
  const sharing = peers.filter(({ sending, status }) => status === "connected" && sending?.includes("screen"));
  const failed = peers.filter(({ status }) => status === "failed").map(({ name }) => name);
  const problem = Object.values(problems).filter(Boolean).join(" ");
  const note = !hasJoined ? t("joining") : peers.length === 0 ? t("waiting") : tracks.screen && t("sharingScreen");
  const statuses = { connecting: t("connecting"), connected: undefined, failed: t("noConnection") };
  return (
    <section className="team-meeting" aria-label={t("videoCall")} data-sharing={sharing.length > 0}>
      <div className="team-stage">
        {sharing.map(({ id, name, tracks }) => (
          <Tile key={id} kind="screen" label={t("screenOf", { name })} track={tracks.screen} />
        ))}
        <div className="team-tiles" data-count={peers.length + 1}>
          {peers.map(({ id, name, status, tracks, sending }) => (
            <Tile
              key={id}
              kind="camera"
              label={name}
              name={name}
              track={status === "connected" && sending?.includes("camera") ? tracks.camera : undefined}
              isMuted={sending?.includes("microphone") === false}
              status={statuses[status]}
            />
          ))}
          <Tile kind="own" label={t("you")} name={user.name} track={tracks.camera} isMuted={!tracks.microphone} />
        </div>
      </div>
      {problem && (
        <Banner
          flush
          tone="warning"
          action={
            <Button size="small" onClick={() => meeting.dismissProblems()}>
              {t("dismiss")}
            </Button>
          }
        >
          {problem}
        </Banner>
      )}
      {failed.length > 0 && (
        <Banner
          flush
          tone="danger"
          action={
            <Button size="small" onClick={() => meeting.reconnect()}>
              {t("tryAgain")}
            </Button>
          }
        >
          {t("connectionFailed", { names: formatList(failed) })}
        </Banner>
      )}
      <p className="team-meeting-note" role="status">
        {note}
      </p>
      <div className="team-controls row">
        {sources
          .filter((source) => source !== "screen" || canShareScreen)
          .map((source) => (
            <IconButton
              key={source}
              variant={source === "screen" && tracks.screen ? "primary" : "secondary"}
              icon={icons[source][tracks[source] ? "on" : "off"]}
              label={t(`${tracks[source] ? "stop" : "start"}.${source}`)}
              onClick={() => meeting.toggle(source)}
            />
          ))}
        {children}
        <IconButton variant="danger" icon={leaveIcon} label={t("leaveCall")} onClick={meeting.leave} />
      </div>
    </section>
  );
}

function usePeers(links: readonly PeerLink[]) {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const stops = links.map(({ state }) => state.subscribe(redraw));
    redraw();
    return () => {
      for (const stop of stops) stop();
    };
  }, [links]);
  return links.map(({ id, name, state }) => ({ id, name, ...state.get() }));
}
