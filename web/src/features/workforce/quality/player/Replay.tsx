import nextIcon from "icons/skip-end-fill.svg";
import previousIcon from "icons/skip-start-fill.svg";
import { type Ref, useEffect, useImperativeHandle, useMemo, useState } from "react";
import type { QualityDetail, Recording, ScreenPart } from "../../../../shared/api/generated";
import { isSpoken } from "../../../../shared/conversation";
import {
  audioDownloads,
  type DrawnPart,
  indexAt,
  type Playback,
  PlayerFrame,
  readAudio,
  startOf,
  usePlayback,
} from "../../../../shared/recordings";
import { useLatest } from "../../../../shared/state";
import { IconButton } from "../../../../shared/ui";
import { MarkerButtons, markersOf, Pin } from "./markers";
import { Screens, screenDownloads } from "./Screens";
import { silence } from "./silence";
import { Transcript } from "./Transcript";
import { t } from "./texts";
import { positionAt, timeAt, timelineOf } from "./timeline";

export interface PlayerHandle {
  /** Marks the transcript line at this position, and moves the playback to it. */
  showLine: (line: number) => void;
}

interface ReplayProps {
  detail: QualityDetail;
  recordings: readonly Recording[];
  screens: readonly ScreenPart[];
  agents?: Readonly<Record<string, string>>;
  line?: number;
  handle?: Ref<PlayerHandle>;
}

/** Ties the waveform, the screens and the transcript to one position. */
export function Replay({ detail, recordings, screens, agents, line, handle }: ReplayProps) {
  const { lines, names, interaction } = detail;
  const { conversation } = interaction;
  const parts = useMemo(() => timelineOf(recordings, screens), [recordings, screens]);
  const markers = useMemo(() => lines.map((each) => markersOf(each, names)), [lines, names]);
  const positions = useMemo(() => lines.map(({ time }) => positionAt(parts, Date.parse(time))), [lines, parts]);
  const playback = usePlayback(parts, async ({ id, seconds }) =>
    detail.recordings.includes(id) ? readAudio(conversation, id) : silence(seconds),
  );
  const { position, state } = playback;
  const hasMedia = parts.length > 0;

  // Lines outside the recorded periods share a position, so the chosen one is stored.
  const [chosen, setChosen] = useState(-1);
  const reached =
    position > 0 || state === "playing" ? positions.filter((each) => each <= position + 0.01).length - 1 : -1;
  const current = positions[chosen] === position ? chosen : reached;
  const showLine = useLatest((wanted: number) => {
    if (!lines[wanted]) return;
    setChosen(wanted);
    playback.seek(positions[wanted] ?? 0);
  });
  useImperativeHandle(handle, () => ({ showLine }), [showLine]);
  useEffect(() => showLine(line ?? -1), [line, showLine]);

  const pins = (index: number) =>
    markers.map((own, number) => {
      const at = positions[number] ?? 0;
      if (own.length === 0 || indexAt(parts, at) !== index) return null;
      // biome-ignore lint/suspicious/noArrayIndexKey: a line is known by its position.
      return <Pin key={number} markers={own} share={(at - startOf(parts, index)) / (parts[index]?.seconds || 1)} />;
    });
  return (
    <>
      {hasMedia && (
        <PlayerFrame
          title={t("recording")}
          parts={parts}
          playback={playback}
          downloads={[...audioDownloads(conversation, recordings), ...screenDownloads(conversation, screens, agents)]}
          controls={parts.length > 1 && <Steps parts={parts} playback={playback} />}
          overlay={pins}
        />
      )}
      <div className="quality-replay">
        {screens.length > 0 && (
          <Screens {...{ conversation, screens, agents, playback }} time={timeAt(parts, position)} />
        )}
        <div className="quality-lines">
          <MarkerButtons markers={markers} current={current} onChoose={showLine} />
          <Transcript
            {...{ lines, markers, agents, current }}
            positions={hasMedia ? positions : undefined}
            onChoose={showLine}
          />
          {isSpoken(interaction.mediaType) && lines.length > 0 && <p className="muted">{t("transcribed")}</p>}
        </div>
      </div>
    </>
  );
}

function Steps({ parts, playback: { position, seek } }: { parts: readonly DrawnPart[]; playback: Playback }) {
  const index = indexAt(parts, position);
  const go = (step: number) => seek(startOf(parts, Math.max(index + step, 0)));
  return (
    <>
      <IconButton icon={previousIcon} label={t("previous")} disabled={position === 0} onClick={() => go(-1)} />
      <IconButton icon={nextIcon} label={t("next")} disabled={index === parts.length - 1} onClick={() => go(1)} />
    </>
  );
}
