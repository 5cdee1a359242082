// Reads a replay page by page, and adds up its groups.
import { post } from '../../api/client';
import type { ReplayGroup, ReplayRequest, ReplayResult } from '../../api/types';

const PAGE = 1_000;
const MOST_EXAMPLES = 5;
const MOST_INSTANCES = 10_000;

/** In the order in which they are listed. */
export const OUTCOMES: Record<ReplayGroup['outcome'], string> = {
  NEW_INCIDENT: 'New incident',
  MISSING_INPUT: 'Needs an input that was never recorded',
  DIFFERENT_PATH: 'Different path',
  DIFFERENT_RESULT: 'Different result',
  NOT_REPLAYABLE: 'Cannot be replayed',
  SAME: 'Same outcome',
};

export const totalOf = (groups: ReplayGroup[]) => groups.reduce((sum, group) => sum + group.count, 0);

/** The groups of both lists, by outcome and then the largest first. Equal descriptions mean the same group. */
export function added(groups: ReplayGroup[], more: ReplayGroup[]) {
  const all = new Map(groups.map((group) => [group.description, group]));
  for (const group of more) {
    const known = all.get(group.description);
    const examples = [...(known?.examples ?? []), ...group.examples].slice(0, MOST_EXAMPLES);
    all.set(group.description, { ...(known ?? group), count: (known?.count ?? 0) + group.count, examples });
  }
  const rank = (group: ReplayGroup) => Object.keys(OUTCOMES).indexOf(group.outcome);
  return [...all.values()].sort((a, b) => rank(a) - rank(b) || b.count - a.count);
}

/** Calls `show` with the sum after each page. */
export async function replay(request: ReplayRequest, signal: AbortSignal, show: (sum: ReplayResult) => void) {
  let groups: ReplayGroup[] = [];
  let after: string | null = null;
  do {
    const limit = Math.min(PAGE, MOST_INSTANCES - totalOf(groups));
    const body: ReplayRequest = { ...request, limit, ...(after ? { after } : {}) };
    const page: ReplayResult = await post<ReplayResult>('process-instances/replay', body, signal);
    groups = added(groups, page.groups);
    after = page.endCursor;
    show({ ...page, groups });
  } while (after && totalOf(groups) < MOST_INSTANCES);
}
