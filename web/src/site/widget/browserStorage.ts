/** Returns the storage area if the browser lets this page write to it. */
function usable(area: "localStorage" | "sessionStorage"): Storage | undefined {
  try {
    const storage = window[area];
    storage.setItem("tandem-chat", "");
    storage.removeItem("tandem-chat");
    return storage;
  } catch {
    return undefined;
  }
}

function parse(json: string | null): unknown {
  try {
    return JSON.parse(json ?? "") ?? undefined;
  } catch {
    return undefined;
  }
}

/** JSON values under a key prefix. They are held in memory too, so a blocked or full storage only loses persistence. */
export class BrowserStorage {
  private readonly values = new Map<string, unknown>();
  private readonly area: Storage | undefined;

  /** `scope` says who shares the values: all tabs of the site where that is possible, or this tab. */
  constructor(
    private readonly prefix: string,
    scope: "site" | "tab",
  ) {
    this.area = (scope === "site" ? usable("localStorage") : undefined) ?? usable("sessionStorage");
    this.load();
  }

  /** Calls `listener` after another tab has changed a value. */
  watch(listener: () => void): void {
    window.addEventListener("storage", ({ storageArea, key }) => {
      if (storageArea !== this.area || (key !== null && !key.startsWith(this.prefix))) return;
      if (key === null) this.load();
      else this.read(key.slice(this.prefix.length));
      listener();
    });
    // A page in the back-forward cache receives no storage events.
    window.addEventListener("pageshow", ({ persisted }) => {
      if (!persisted) return;
      this.load();
      listener();
    });
  }

  keys(): string[] {
    return [...this.values.keys()];
  }

  get(key: string): unknown {
    return this.values.get(key);
  }

  /** Stores the value, or removes the key if the value is undefined. */
  set(key: string, value: unknown): void {
    this.remember(key, value);
    try {
      if (value === undefined) this.area?.removeItem(this.prefix + key);
      else this.area?.setItem(this.prefix + key, JSON.stringify(value));
    } catch {
      // The storage is full. The value stays in memory.
    }
  }

  private load(): void {
    if (!this.area) return;
    this.values.clear();
    for (const key of Object.keys(this.area)) {
      if (key.startsWith(this.prefix)) this.read(key.slice(this.prefix.length));
    }
  }

  private read(key: string): void {
    this.remember(key, parse(this.area?.getItem(this.prefix + key) ?? null));
  }

  private remember(key: string, value: unknown): void {
    if (value === undefined) this.values.delete(key);
    else this.values.set(key, value);
  }
}
