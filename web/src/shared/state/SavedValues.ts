const maxAgeMs = 7 * 86_400_000;

interface Envelope<T> {
  savedAt: number;
  value: T;
}

/**
 * One user's values of one kind in the browser's local storage, for seven days. Each value has its own key, so that
 * tabs do not overwrite each other's. Without storage the app still works, but a reload loses these values.
 */
export class SavedValues<T> {
  private readonly prefix: string;

  constructor(user: string, kind: string) {
    this.prefix = `tandem.desktop.v1/${encodeURIComponent(user)}/${kind}/`;
  }

  /**
   * Returns all values by key, and deletes those that have expired or are unreadable. With `keepExpired` it returns the
   * expired ones too, and the caller must write them again or delete them.
   */
  readAll({ keepExpired = false } = {}): Map<string, T> {
    const values = new Map<string, T>();
    const names = attempt(() => Object.keys(localStorage)) ?? [];
    for (const key of names.flatMap((name) => (name.startsWith(this.prefix) ? [name.slice(this.prefix.length)] : []))) {
      const envelope = this.read(key);
      if (envelope?.value && (keepExpired || isFresh(envelope))) values.set(key, envelope.value);
      else this.delete(key);
    }
    return values;
  }

  hasExpired(key: string): boolean {
    const envelope = this.read(key);
    return !!envelope && !isFresh(envelope);
  }

  /** Reports each value that another tab writes or deletes, and returns the function that stops it. */
  watch(onChange: (key: string, value: T | undefined) => void): () => void {
    const listener = ({ key, newValue }: StorageEvent) => {
      if (key?.startsWith(this.prefix)) onChange(key.slice(this.prefix.length), parse<T>(() => newValue)?.value);
    };
    addEventListener("storage", listener);
    return () => removeEventListener("storage", listener);
  }

  write(key: string, value: T): void {
    const envelope: Envelope<T> = { savedAt: Date.now(), value };
    attempt(() => localStorage.setItem(this.prefix + key, JSON.stringify(envelope)));
  }

  delete(key: string): void {
    attempt(() => localStorage.removeItem(this.prefix + key));
  }

  private read(key: string): Envelope<T> | null | undefined {
    return parse<T>(() => localStorage.getItem(this.prefix + key));
  }
}

function isFresh({ savedAt }: Envelope<unknown>): boolean {
  return Date.now() - savedAt < maxAgeMs;
}

function parse<T>(read: () => string | null): Envelope<T> | null | undefined {
  return attempt((): Envelope<T> | null => JSON.parse(read() ?? ""));
}

function attempt<T>(use: () => T): T | undefined {
  try {
    return use();
  } catch {
    return undefined;
  }
}
