import { useRef, useState } from "react";
import { useLatest } from "../state";
import { ApiError } from "./error";

export interface Action<A extends unknown[]> {
  /** Starts the action, unless it is already running. Never throws. */
  run: (...values: A) => Promise<void>;
  busy: boolean;
  error: unknown;
  /** The error's messages by JSON pointer, such as `/name`. */
  fieldErrors: Readonly<Record<string, string>>;
}

/** Tracks a write, such as the submission of a form: whether it is running, and how it failed. */
export function useAction<A extends unknown[]>(perform: (...values: A) => Promise<unknown>): Action<A> {
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const running = useRef(false);
  const run = useLatest(async (...values: A) => {
    if (running.current) return;
    running.current = true;
    setState({ busy: true });
    try {
      await perform(...values);
      setState({ busy: false });
    } catch (error) {
      setState({ busy: false, error });
    } finally {
      running.current = false;
    }
  });
  const { busy, error } = state;
  return { run, busy, error, fieldErrors: error instanceof ApiError ? error.fieldErrors : {} };
}
