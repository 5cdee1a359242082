// How these pages read. The server does not tell of changes in the directory.
import { searchAll } from '../../api/client';
import { type LiveOptions, useLive } from '../../app/live';
import type { Entry } from './kinds';

export const DIRECTORY: LiveOptions = { concerns: () => false, poll: true, everyMs: 10_000 };

const MOST_OFFERED = 1000;

/** The ids to offer while somebody types one. Without the right to search them there are none. */
export function useKnownIds([entity, field]: [string, string] | [] = []) {
  const { data = [] } = useLive(
    async (signal) => (entity ? searchAll<Entry>(entity, { signal }, MOST_OFFERED) : []),
    [entity],
    { concerns: () => false, everyMs: 60_000, quiet: true },
  );
  return [...new Set(data.flatMap((one) => one[field ?? ''] ?? []))].sort();
}
