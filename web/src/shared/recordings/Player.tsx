import type { Recording } from "../api/generated";
import { audioDownloads, readAudio } from "./files";
import { PlayerFrame } from "./PlayerFrame";
import { t } from "./texts";
import { usePlayback } from "./usePlayback";

interface PlayerProps {
  conversation: string;
  parts: readonly [Recording, ...Recording[]];
  timeZone?: string;
}

export function Player({ conversation, parts, timeZone }: PlayerProps) {
  const playback = usePlayback(parts, ({ id }) => readAudio(conversation, id));
  const downloads = audioDownloads(conversation, parts);
  return <PlayerFrame title={t(parts[0].kind)} {...{ parts, playback, downloads, timeZone }} />;
}
