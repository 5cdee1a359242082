// Asks the server about a draft shortly after the last change.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { Problem } from '../api/client';

const DELAY_MS = 300;
const BUSY_MS = 2000;

export interface Delayed<T> {
  /** The last answer. A failure removes it. */
  data: T | undefined;
  error: unknown;
  /** Whether `data` and `error` belong to earlier inputs. */
  isStale: boolean;
  retry: () => void;
}

/** New inputs cancel the running request. It is repeated while the server is busy or away. */
export function useDelayed<T>(
  read: (signal: AbortSignal) => Promise<T>,
  inputs: unknown[],
  delayMs = DELAY_MS,
): Delayed<T> {
  const [attempt, setAttempt] = useState(0);
  const round = useMemo(() => ({}), [...inputs, attempt]);
  const [outcome, setOutcome] = useState<{ round?: object; data?: T; error?: unknown }>({});
  useEffect(() => {
    const ended = new AbortController();
    let timer = setTimeout(ask, delayMs);
    async function ask() {
      try {
        const data = await read(ended.signal);
        if (!ended.signal.aborted) setOutcome({ round, data });
      } catch (error) {
        if (ended.signal.aborted) return;
        setOutcome({ round, error });
        if (error instanceof Problem && error.offline) timer = setTimeout(ask, BUSY_MS);
      }
    }
    return () => {
      clearTimeout(timer);
      ended.abort();
    };
  }, [round]);
  const { data, error } = outcome;
  return { data, error, isStale: outcome.round !== round, retry: () => setAttempt(attempt + 1) };
}
