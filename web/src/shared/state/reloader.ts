/**
 * Wraps a load so that only one runs at a time, and an older response can never replace a newer one. Calls during a
 * load share one further load. The promise has the outcome of a load that began after the call.
 */
export function sharedLoad<T>(load: () => Promise<T>): () => Promise<T> {
  let running: Promise<unknown> = Promise.resolve();
  let waiting: Promise<T> | undefined;
  return () => {
    waiting ??= running.then(() => {
      waiting = undefined;
      const result = load();
      running = result.catch(() => undefined);
      return result;
    });
    return waiting;
  };
}

/** Like `sharedLoad`, but a failure goes to `onError`, and the promise never rejects. */
export function reloader(load: () => Promise<void>, onError: (error: unknown) => void): () => Promise<void> {
  return sharedLoad(() => load().catch(onError));
}
