import { useEffect, useRef, useState } from "react";
import { ApiError } from "../api";
import { useLatest } from "../state";
import { indexAt, lengthOf, type Part, startOf } from "./parts";
import { t } from "./texts";

export type Playback = ReturnType<typeof usePlayback>;

/** Stops the player that is playing, so that two never sound at once. */
let stopOther: (() => void) | undefined;

/**
 * Plays parts one after another. A part is read when it is first needed, by a request: an embedded desktop has no
 * cookie for a plain address, and the browser can seek in a blob.
 */
export function usePlayback(parts: readonly Part[], read: (part: Part) => Promise<Blob>) {
  const [audio] = useState(() => new Audio());
  const [state, setState] = useState<"paused" | "loading" | "playing">("paused");
  const [position, setPosition] = useState(0);
  const [speed, setSpeed] = useState(1);
  const [error, setError] = useState<unknown>();
  const files = useRef(new Map<string, Promise<Blob>>());
  /** The part in the audio element, and a count that tells a superseded start to give up. */
  const current = useRef({ index: -1, round: 0 });

  const fileOf = (part: Part) => {
    const file = files.current.get(part.id) ?? read(part);
    files.current.set(part.id, file);
    file.catch(() => files.current.delete(part.id));
    return file;
  };

  const pause = useLatest(() => {
    current.current.round++;
    audio.pause();
    setState("paused");
  });

  const playFrom = async (from: number) => {
    const index = indexAt(parts, from);
    const part = parts[index];
    if (!part) return;
    stopOther?.();
    stopOther = pause;
    const round = ++current.current.round;
    setError(undefined);
    setPosition(from);
    try {
      if (index !== current.current.index) {
        setState("loading");
        const file = await fileOf(part);
        if (round !== current.current.round) return;
        URL.revokeObjectURL(audio.src);
        audio.src = URL.createObjectURL(file);
        current.current.index = index;
      }
      audio.currentTime = from - startOf(parts, index);
      setState("playing");
      await audio.play();
    } catch (failure) {
      if (round !== current.current.round) return;
      setError(failure instanceof ApiError ? failure : new ApiError(415, { detail: t("unplayable") }));
      pause();
    }
  };

  const follow = useLatest(() => {
    if (!audio.paused) setPosition(startOf(parts, current.current.index) + audio.currentTime);
  });
  const advance = useLatest(() => {
    const next = current.current.index + 1;
    if (next < parts.length) return void playFrom(startOf(parts, next));
    setPosition(lengthOf(parts));
    pause();
  });

  useEffect(() => {
    audio.ontimeupdate = follow;
    audio.onended = advance;
    return () => {
      pause();
      URL.revokeObjectURL(audio.src);
    };
  }, [audio, follow, advance, pause]);

  return {
    state,
    position,
    speed,
    error,
    toggle: () => (state === "paused" ? void playFrom(position < lengthOf(parts) ? position : 0) : pause()),
    seek(wanted: number) {
      const to = Math.min(Math.max(wanted, 0), lengthOf(parts));
      if (state === "paused") setPosition(to);
      else void playFrom(to);
    },
    setSpeed(rate: number) {
      // Loading the next part resets the rate to the default.
      audio.defaultPlaybackRate = rate;
      audio.playbackRate = rate;
      setSpeed(rate);
    },
  };
}
