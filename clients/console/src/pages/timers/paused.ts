import { search } from '../../api/client';
import type { Timer } from '../../api/types';
import { to } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { useLive } from '../../app/live';

const PAUSED = { type: 'START_EVENT', isSuspended: true };

/** One paused start timer of each process that has any. */
export function usePausedStartTimers() {
  const { data } = useLive(
    async (signal) =>
      mayOpen('timers') ? (await search<Timer>('timers', { filter: PAUSED, limit: 1000, signal })).items : [],
    [],
    { poll: true, everyMs: 10_000, concerns: () => false, quiet: true },
  );
  return data && [...new Map(data.map((one) => [one.processDefinitionKey, one])).values()];
}

/** The link to where they are resumed. */
export const startTimersOf = (process: string) => to('timers', { type: 'START_EVENT', process });
