export { audioDownloads, type Download, readAudio } from "./files";
export { PlayerFrame } from "./PlayerFrame";
export { type DrawnPart, indexAt, startOf } from "./parts";
export { Recordings } from "./Recordings";
export { type Playback, usePlayback } from "./usePlayback";
