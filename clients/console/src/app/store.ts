// A value that several components share.
import { useLayoutEffect, useState } from 'preact/hooks';

export interface Store<T> {
  get(): T;
  set(value: T): void;
  /** Gives what ends the subscription. */
  subscribe(listener: () => void): () => void;
}

export function store<T>(value: T): Store<T> {
  const listeners = new Set<() => void>();
  return {
    get: () => value,
    set(next) {
      if (next === value) return;
      value = next;
      for (const listener of [...listeners]) listener();
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

/** The value; the component is drawn again when it changes. */
export function useStore<T>(source: Store<T>): T {
  const [, redraw] = useState({});
  const value = source.get();
  useLayoutEffect(() => {
    if (source.get() !== value) redraw({});
    return source.subscribe(() => redraw({}));
  }, [source]);
  return value;
}
