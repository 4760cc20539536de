import { api } from "../api";
import type { Recording } from "../api/generated";
import { formatDuration } from "../text";
import { t } from "./texts";

export interface Download {
  label: string;
  fileName: string;
  read: () => Promise<Blob>;
}

/** The server checks and audits a download separately from a playback. */
export function readAudio(id: string, recording: string, purpose?: "download"): Promise<Blob> {
  return api.get("/conversations/{id}/recordings/{recording}/audio", { path: { id, recording }, query: { purpose } });
}

export function audioDownloads(conversation: string, recordings: readonly Recording[]): Download[] {
  return recordings.map(({ id, kind, seconds }, index) => ({
    label: t("part", { number: index + 1, length: formatDuration(seconds) }),
    fileName: `${[conversation, kind, ...(recordings.length > 1 ? [index + 1] : [])].join("-")}.wav`,
    read: () => readAudio(conversation, id, "download"),
  }));
}
