// When data are read again: once something has changed, and now and then in any case.
import { listen } from '../api/changes';
import type { ChangeEvent } from '../api/types';
import { store } from './store';

/** The polling interval while the server sends change events. It catches changes that have no event. */
const CALM_MS = 30_000;
/** The minimum time between two reads of a busy page. */
const PAUSE_MS = 500;

export interface LiveOptions {
  /** Whether a change can affect the data; by default, every change can. */
  concerns?: (change: ChangeEvent) => boolean;
  /** The polling interval if the server sends no change events; 3 s by default. */
  everyMs?: number;
  /** For data without change events: always polls at `everyMs`. */
  poll?: boolean;
  /** Also reads while the tab is hidden. */
  whileHidden?: boolean;
  /** When the inputs change, the former data stay until there are new ones. */
  keep?: boolean;
  /** The caller shows a failure, and the frame does not. */
  quiet?: boolean;
}

export interface Reader {
  read(): Promise<void>;
  tell(change: ChangeEvent): void;
  stop(): void;
}

const readers = new Set<Reader>();
const failures = new Map<Reader, unknown>();
let server: ReturnType<typeof listen> | null = null;

/** Why some data of the page could not be read, or null. */
export const trouble = store<unknown>(null);

/** Reads all that is shown again. */
export async function refreshAll() {
  await Promise.all([...readers].map((reader) => reader.read()));
}

/** Listens to the server, until what it gives is called. */
export function followChanges() {
  server = listen((change) => readers.forEach((reader) => reader.tell(change)));
  return server.stop;
}

function report(reader: Reader, error: unknown) {
  if (error) failures.set(reader, error);
  else failures.delete(reader);
  trouble.set([...failures.values()][0] ?? null);
}

/** Reads immediately, and repeats until `stop`. Calls `source` for each read. */
export function startReader<T>(
  source: () => LiveOptions & { read(signal: AbortSignal): Promise<T> },
  show: (outcome: { data: T } | { error: unknown }) => void,
) {
  let reading: AbortController | null = null;
  let latest = Promise.resolve();
  let timer = 0;
  let failed = 0;
  let hasChanged = false;
  let restsUntil = 0;

  const isResting = () => document.hidden && !source().whileHidden;

  function plan(ms: number) {
    clearTimeout(timer);
    if (!isResting()) timer = window.setTimeout(reader.read, ms);
  }

  async function readOnce() {
    clearTimeout(timer);
    reading?.abort();
    const { signal } = (reading = new AbortController());
    const { read, everyMs = 3000, poll, quiet } = source();
    hasChanged = false;
    // If not listening yet, a change between this read and the start of the event stream would be missed.
    const wasListening = server?.isListening;
    const startedAt = performance.now();
    const outcome = await (async () => ({ data: await read(signal) }))().catch((error: unknown) => ({ error }));
    // Callers that await this read get the result of the read that replaced it.
    if (signal.aborted) return reading ? latest : undefined;
    reading = null;
    failed = 'error' in outcome ? Math.min(failed + 1, 5) : 0;
    report(reader, 'error' in outcome && !quiet ? outcome.error : null);
    show(outcome);
    // A server that takes long has much to do.
    const pauseMs = Math.max(PAUSE_MS, 2 * (performance.now() - startedAt));
    restsUntil = performance.now() + pauseMs;
    if (hasChanged) plan(pauseMs);
    else
      plan(
        wasListening && server?.isListening && !failed && !poll
          ? Math.max(CALM_MS, everyMs)
          : Math.max(pauseMs, everyMs * (1 + failed)),
      );
  }

  const onVisibility = () => (isResting() ? clearTimeout(timer) : void reader.read());
  const reader: Reader = {
    read: () => (latest = readOnce()),
    tell(change) {
      if (hasChanged || !(change.isEverything || (source().concerns?.(change) ?? true))) return;
      hasChanged = true;
      if (!reading) plan(Math.max(0, restsUntil - performance.now()));
    },
    stop() {
      clearTimeout(timer);
      reading?.abort();
      reading = null;
      document.removeEventListener('visibilitychange', onVisibility);
      readers.delete(reader);
      report(reader, null);
    },
  };
  document.addEventListener('visibilitychange', onVisibility);
  readers.add(reader);
  void reader.read();
  return reader;
}
