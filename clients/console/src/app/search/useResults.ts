// Runs the global search while the user types.
import { useLayoutEffect, useState } from 'preact/hooks';
import { capped, matching, type Result } from './results';
import { findItems, pages, readNames } from './sources';

const TYPING_PAUSE_MS = 200;

interface Gathered {
  results: Result[];
  error?: unknown;
}

/** A source that fails does not hide the results of the others. */
async function gather(sources: Promise<Result[]>[]): Promise<Gathered> {
  const outcomes = await Promise.allSettled(sources);
  return {
    results: outcomes.flatMap((one) => (one.status === 'fulfilled' ? one.value : [])),
    error: outcomes.find((one) => one.status === 'rejected')?.reason,
  };
}

export function useResults(text: string) {
  const [names, setNames] = useState<Gathered>();
  const [found, setFound] = useState<Gathered & { text: string }>();
  useLayoutEffect(() => {
    const ended = new AbortController();
    void gather(readNames(ended.signal)).then(setNames);
    return () => ended.abort();
  }, []);
  useLayoutEffect(() => {
    if (!text) return;
    const ended = new AbortController();
    const timer = setTimeout(async () => {
      const gathered = await gather(findItems(text, ended.signal));
      if (!ended.signal.aborted) setFound({ ...gathered, text });
    }, TYPING_PAUSE_MS);
    return () => {
      clearTimeout(timer);
      ended.abort();
    };
  }, [text]);

  if (!text) return { results: pages(), isSearching: false };
  const items = found?.text === text ? found : undefined;
  const named = matching([...pages(), ...(names?.results ?? [])], text);
  // Late results are appended, so that the highlighted one stays in place. A number is a key rather than part of a name.
  const all = /^\d+$/.test(text) ? (items ? [...items.results, ...named] : []) : [...named, ...(items?.results ?? [])];
  const distinct = new Map(all.map((one) => [`${one.kind} ${one.title} ${one.href}`, one]));
  return {
    results: capped([...distinct.values()]),
    isSearching: !items || !names,
    error: items?.error ?? names?.error,
  };
}
