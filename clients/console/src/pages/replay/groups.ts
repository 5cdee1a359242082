// Reads a replay page by page, and adds up the pages.
import { post } from '../../api/client';
import type { ReplayChange, ReplayGroup, ReplayRequest, ReplayResult } from '../../api/types';
import { inputKey } from './answers';

const PAGE = 1_000;
const MOST_EXAMPLES = 5;
const MOST_INSTANCES = 10_000;

/** In the order in which they are listed. */
const OUTCOMES: Record<ReplayGroup['outcome'], string> = {
  NEW_INCIDENT: 'New incident',
  MISSING_INPUT: 'Needs an input that was never recorded',
  DIFFERENT_PATH: 'Different path',
  DIFFERENT_RESULT: 'Different result',
  NOT_REPLAYABLE: 'Cannot be replayed',
  SAME: 'Same outcome',
};

/** An instance without a difference proves nothing about the changes that were not tested. */
export function titleOf({ outcome, obstacle }: ReplayGroup, changes: ReplayChange[]) {
  if (outcome !== 'SAME') return OUTCOMES[outcome];
  if (obstacle === 'PARTLY_COMPARED') return 'Partly compared';
  if (obstacle === 'CHANGE_NOT_REACHED') return 'Does not reach the changes';
  return changes.some((change) => change.count === 0) ? 'Same outcome, with untested changes' : OUTCOMES.SAME;
}

export const totalOf = (groups: ReplayGroup[]) => groups.reduce((sum, group) => sum + group.count, 0);

/** Identifies a difference or a group across pages. */
export const keyOf = (group: ReplayGroup) => group.id ?? group.description;

export const changeKey = ({ kind, type, modelId, id }: ReplayChange) => JSON.stringify([kind, type, modelId, id]);

/** The groups of both lists, by outcome and then the largest first. */
function added(groups: ReplayGroup[], more: ReplayGroup[]) {
  const all = new Map(groups.map((group) => [keyOf(group), group]));
  for (const group of more) {
    const known = all.get(keyOf(group));
    const examples = [...(known?.examples ?? []), ...group.examples].slice(0, MOST_EXAMPLES);
    all.set(keyOf(group), { ...(known ?? group), count: (known?.count ?? 0) + group.count, examples });
  }
  const rank = (group: ReplayGroup) => Object.keys(OUTCOMES).indexOf(group.outcome);
  return [...all.values()].sort((a, b) => rank(a) - rank(b) || b.count - a.count);
}

function summed<T extends { count: number }>(entries: T[], keyFor: (entry: T) => string) {
  const sums = new Map<string, T>();
  for (const entry of entries)
    sums.set(keyFor(entry), { ...entry, count: entry.count + (sums.get(keyFor(entry))?.count ?? 0) });
  return [...sums.values()];
}

function withPage(sum: ReplayResult, page: ReplayResult): ReplayResult {
  return {
    ...page,
    groups: added(sum.groups, page.groups),
    differences: added(sum.differences, page.differences),
    changes: summed([...sum.changes, ...page.changes], changeKey),
    unrecordedInputs: summed([...sum.unrecordedInputs, ...page.unrecordedInputs], (one) => inputKey(one) + one.source),
    unusedModels: sum.unusedModels.filter(({ id }) => page.unusedModels.some((model) => model.id === id)),
    unusedAcceptances: sum.unusedAcceptances.filter((id) => page.unusedAcceptances.includes(id)),
  };
}

/** Calls `show` with the sum after each page. */
export async function replay(request: ReplayRequest, signal: AbortSignal, show: (sum: ReplayResult) => void) {
  let sum: ReplayResult | undefined;
  do {
    const limit = Math.min(PAGE, MOST_INSTANCES - totalOf(sum?.groups ?? []));
    const body: ReplayRequest = { ...request, limit, ...(sum?.endCursor ? { after: sum.endCursor } : {}) };
    const page: ReplayResult = await post<ReplayResult>('process-instances/replay', body, signal);
    sum = sum ? withPage(sum, page) : page;
    show(sum);
  } while (sum.endCursor && totalOf(sum.groups) < MOST_INSTANCES);
}
