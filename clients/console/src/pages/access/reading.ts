// How these pages load their data. The server sends no change events for the directory.
import { searchAll } from '../../api/client';
import { type LiveOptions, useLive } from '../../app/live';
import type { Entry } from './kinds';

export const DIRECTORY: LiveOptions = { concerns: () => false, poll: true, everyMs: 10_000 };

const MOST_OFFERED = 1000;

/** The IDs to suggest while the user types one. Empty without the permission to search them. */
export function useKnownIds([entity, field]: [string, string] | [] = []) {
  const { data = [] } = useLive(
    async (signal) => (entity ? searchAll<Entry>(entity, { signal }, MOST_OFFERED) : []),
    [entity],
    { concerns: () => false, everyMs: 60_000, quiet: true },
  );
  return [...new Set(data.flatMap((one) => one[field ?? ''] ?? []))].sort();
}
