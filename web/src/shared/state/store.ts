import { useSyncExternalStore } from "react";

/** A value that lives outside React and that components can follow. */
export class Store<T> {
  private readonly listeners = new Set<() => void>();

  constructor(private value: T) {}

  readonly get = (): T => this.value;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Resolves to true once the value passes `test`, or to false after `timeoutMs`. */
  until(test: (value: T) => boolean, timeoutMs: number): Promise<boolean> {
    if (test(this.value)) return Promise.resolve(true);
    return new Promise((resolve) => {
      const finish = (hasPassed: boolean) => {
        clearTimeout(timer);
        unsubscribe();
        resolve(hasPassed);
      };
      const timer = setTimeout(() => finish(false), timeoutMs);
      const unsubscribe = this.subscribe(() => test(this.value) && finish(true));
    });
  }

  set(value: T): void {
    if (Object.is(value, this.value)) return;
    this.value = value;
    for (const listener of [...this.listeners]) listener();
  }
}

export function useStore<T>(store: Store<T>): T {
  return useSyncExternalStore(store.subscribe, store.get);
}
