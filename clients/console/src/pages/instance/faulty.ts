// The flows that the causes on the page blame, for the diagram.
import { useLayoutEffect } from 'preact/hooks';
import { store, useStore } from '../../app/store';

const claims = store<string[][]>([]);

/** Marks flows for as long as the calling component is shown. */
export function useBlame(flowIds: string[]) {
  useLayoutEffect(() => {
    if (!flowIds.length) return;
    const own = [...flowIds];
    claims.set([...claims.get(), own]);
    return () => claims.set(claims.get().filter((one) => one !== own));
  }, [flowIds.join()]);
}

export const useFaultyFlows = () => new Set(useStore(claims).flat());
