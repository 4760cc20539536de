import { useEffect, useRef, useState } from "react";
import { connectionState, hasStatus, useSession, type Versioned } from "../api";
import { useLatest, useStore } from "../state";
import { type History, useHistory } from "./useHistory";

interface DraftOptions<T> {
  /** Names the document among all drafts, such as `flows/welcome`. */
  key: string;
  stored: Versioned<T>;
  /** The pause between a change and its save. */
  saveDelayMs?: number;
  /** Saves with `If-Match`, and returns the new ETag. */
  write: (value: T, etag: string | undefined) => Promise<string | undefined>;
  read: () => Promise<Versioned<T>>;
}

export interface Draft<T> extends History<T> {
  isDirty: boolean;
  /** The failure of the last save. */
  error: unknown;
  /** Saves now and returns the ETag. Call it before publishing. */
  flush: () => Promise<string | undefined>;
  /** Adopts the server's draft, as a change that can be undone. */
  reload: () => Promise<void>;
  /** Saves over another editor's changes. */
  overwrite: () => Promise<unknown>;
  /** Deletes the browser's copy of unsaved changes. */
  discard: () => void;
}

/**
 * Holds a document with undo, and saves it shortly after each change. Until the server has a change, the browser
 * stores it with the ETag that it was based on, so the next visit resumes it or reports a conflict.
 */
export function useDraft<T extends object>({ key, stored, write, read, saveDelayMs = 700 }: DraftOptions<T>): Draft<T> {
  const storageKey = `tandem.draft.${useSession().user.id}.${key}`;
  const [start] = useState(() => readBackup(storageKey, stored));
  const history = useHistory(start.data);
  const { value } = history;
  const saved = useRef({ data: stored.data, etag: start.etag });
  const [{ error }, setOutcome] = useState<{ error?: unknown }>({});
  const [isSaving, setSaving] = useState(false);
  const lastSave = useRef<Promise<unknown>>(Promise.resolve());
  const discard = () => writeBackup(storageKey, undefined);
  const settle = (next: Versioned<T>) => {
    saved.current = next;
    discard();
    setOutcome({});
  };

  const save = useLatest(async () => {
    if (value === saved.current.data) return saved.current.etag;
    setSaving(true);
    try {
      settle({ data: value, etag: await write(value, saved.current.etag) });
    } catch (failure) {
      setOutcome({ error: failure });
      throw failure;
    } finally {
      setSaving(false);
    }
    return saved.current.etag;
  });
  const flush = useLatest(() => {
    const next = lastSave.current.then(save);
    lastSave.current = next.catch(() => undefined);
    return next;
  });

  // An undo during a save restores the value that the server is about to replace, so it needs a save too.
  const isDirty = isSaving || value !== saved.current.data;
  const { etag } = saved.current;
  const hasConflict = hasStatus(error, 412);
  const isLive = useStore(connectionState) === "live";
  // biome-ignore lint/correctness/useExhaustiveDependencies: a failed save is repeated when the connection returns.
  useEffect(() => {
    writeBackup(storageKey, isDirty ? { data: value, etag } : undefined);
    if (!isDirty || hasConflict) return;
    const timer = setTimeout(flush, saveDelayMs);
    return () => clearTimeout(timer);
  }, [value, etag, isDirty, hasConflict, isLive, storageKey, flush, saveDelayMs]);

  const reload = async () => {
    const current = await read();
    const data = isSame(current.data, value) ? value : current.data;
    settle({ ...current, data });
    history.change(data);
  };
  const overwrite = async () => {
    saved.current = await read();
    return flush();
  };
  return { ...history, isDirty, error: isDirty ? error : undefined, flush, reload, overwrite, discard };
}

const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);

function readBackup<T>(key: string, stored: Versioned<T>): Versioned<T> {
  try {
    const backup: Versioned<T> | null = JSON.parse(localStorage.getItem(key) ?? "null");
    return backup?.data && !isSame(backup.data, stored.data) ? backup : stored;
  } catch {
    return stored;
  }
}

function writeBackup(key: string, backup: Versioned<unknown> | undefined): void {
  try {
    if (backup) localStorage.setItem(key, JSON.stringify(backup));
    else localStorage.removeItem(key);
  } catch {
    // The storage is full or disabled. The leave guard still protects the changes.
  }
}
