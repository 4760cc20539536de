import { Store, sharedLoad } from "../state";

export interface ListState<Item> {
  /** Absent after a failed load, so that old items do not pass for current ones. */
  data?: readonly Item[];
  error?: unknown;
  loading: boolean;
}

/** The last known items of one list, and the requests for them. */
export class CachedList<Item> {
  readonly state = new Store<ListState<Item>>({ loading: true });
  /** Returns the items from a request that began after the call. Concurrent callers share that request. */
  readonly read: () => Promise<readonly Item[]>;
  private watchers = 0;

  constructor(readItems: () => Promise<Item[]>) {
    this.read = sharedLoad(async () => {
      this.state.set({ data: this.state.get().data, loading: true });
      try {
        const data = await readItems();
        this.state.set({ data, loading: false });
        return data;
      } catch (error) {
        this.state.set({ error, loading: false });
        throw error;
      }
    });
  }

  /** Loads the list again. A failure appears in `state`. */
  readonly reload = (): void => {
    this.read().catch(() => undefined);
  };

  /** Loads the list now and after each invalidation, until the returned function is called. */
  watch(): () => void {
    this.watchers++;
    this.reload();
    return () => {
      this.watchers--;
    };
  }

  /** Reloads a list that is on the screen, and drops the items of any other. */
  invalidate(): void {
    if (this.watchers > 0) this.reload();
    else this.state.set({ loading: true });
  }
}
