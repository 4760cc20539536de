/**
 * Wraps a load so that only one runs at a time, and an older response can never replace a newer one. Calls during a
 * load share one further load. The promise resolves after a load that began after the call; it never rejects.
 */
export function reloader(load: () => Promise<void>, onError: (error: unknown) => void): () => Promise<void> {
  let running: Promise<void> = Promise.resolve();
  let waiting: Promise<void> | undefined;
  return () => {
    waiting ??= running.then(() => {
      waiting = undefined;
      running = load().catch(onError);
      return running;
    });
    return waiting;
  };
}
