import { useEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';

type Viewer = typeof import('./viewer');

/** Loads dmn-js and draws into `container`. Redraws when one of the inputs changes. */
export function useDrawn<T>(
  draw: (viewer: Viewer, into: HTMLElement, signal: AbortSignal) => Promise<T>,
  inputs: unknown[],
) {
  const container = useRef<HTMLDivElement>(null);
  const [outcome, setOutcome] = useState<{ drawn?: T; failure?: string }>();
  useEffect(() => {
    const end = new AbortController();
    const into = container.current!;
    setOutcome(undefined);
    import('./viewer')
      .then((viewer) => draw(viewer, into, end.signal))
      .then(
        (drawn) => end.signal.aborted || setOutcome({ drawn }),
        (error) => end.signal.aborted || setOutcome({ failure: explain(error) }),
      );
    return () => end.abort();
  }, inputs);
  return { container, isBusy: !outcome, ...outcome };
}
