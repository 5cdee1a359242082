// Hooks that keep what is shown as it is on the server, and on the clock.
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { engineNow } from '../ui/format';
import { type LiveOptions, type Reader, startReader } from './reader';
import { store, useStore } from './store';

export { followChanges, type LiveOptions, refreshAll, trouble } from './reader';

export interface Live<T> {
  /** Undefined until the first answer. A failure keeps the last one. */
  data: T | undefined;
  error: unknown;
  /** Whether the data are those of former inputs, see `keep`. */
  isStale: boolean;
  refresh: () => Promise<void>;
}

/** The result of `read`, reloaded when one of the `inputs` changes, on a change event, and after commands. */
export function useLive<T>(
  read: (signal: AbortSignal) => Promise<T>,
  inputs: unknown[],
  options: LiveOptions = {},
): Live<T> {
  const source = useRef({ ...options, read });
  source.current = { ...options, read };
  const round = useMemo(() => ({ reader: null as Reader | null }), inputs);
  const [got, setGot] = useState<{ round?: object; data?: T }>({});
  const [failure, setFailure] = useState<{ round: object; error: unknown } | null>(null);
  useLayoutEffect(() => {
    round.reader = startReader(
      () => source.current,
      (outcome) => {
        setFailure('error' in outcome ? { round, error: outcome.error } : null);
        if ('data' in outcome) setGot({ round, data: outcome.data });
      },
    );
    return () => {
      round.reader?.stop();
      round.reader = null;
    };
  }, [round]);
  const isCurrent = got.round === round;
  return {
    data: isCurrent || options.keep ? got.data : undefined,
    error: failure?.round === round ? failure.error : null,
    isStale: !isCurrent,
    refresh: async () => round.reader?.read(),
  };
}

const ticks = store(0);
let watchers = 0;
let ticker = 0;

/** The time in ms; draws the component again every two seconds, for what follows the clock. */
export function useNow() {
  useStore(ticks);
  useEffect(() => {
    if (!watchers++) ticker = window.setInterval(() => document.hidden || ticks.set(Date.now()), 2000);
    return () => void (--watchers || clearInterval(ticker));
  }, []);
  return engineNow();
}
